/**
 * Runs learner code in a worker inside a sandboxed iframe. The iframe has an opaque origin, so it can't reach the
 * page's storage or cookies. The worker inherits its Content Security Policy: no network access, no `eval`, and no
 * scripts but blobs that the worker creates itself.
 */
import type { WorkerHandle } from "../supervision/supervisor.ts";

const policy = "default-src 'none'; script-src 'unsafe-inline' blob:; worker-src blob:";

/** Runs in the iframe: starts the worker and relays its messages. */
const relay = `
  addEventListener("message", ({ data: script, ports: [port] }) => {
    const reportCrash = ({ message }) => port.postMessage({ kind: "crashed", message });
    try {
      const worker = new Worker(URL.createObjectURL(new Blob([script], { type: "text/javascript" })));
      worker.onmessage = ({ data }) => port.postMessage(data);
      worker.onerror = worker.onmessageerror = port.onmessageerror = reportCrash;
      port.onmessage = ({ data }) => worker.postMessage(data);
    } catch (error) {
      reportCrash(error);
    }
  }, { once: true });`;

export function startInSandbox(script: string): WorkerHandle {
  const { port1: port, port2: framePort } = new MessageChannel();
  const frame = document.createElement("iframe");
  frame.setAttribute("sandbox", "allow-scripts");
  // The site's style sheet overrides `hidden` on iframes.
  frame.style.cssText = "position: fixed; width: 0; height: 0; border: 0";
  frame.ariaHidden = "true";
  frame.tabIndex = -1;
  frame.title = "The checker";
  frame.srcdoc = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${policy}"><script>${relay}</script>`;

  frame.addEventListener("load", () => frame.contentWindow?.postMessage(script, "*", [framePort]), { once: true });
  document.body.append(frame);

  return {
    port,
    end() {
      port.close();
      frame.remove();
    },
  };
}
