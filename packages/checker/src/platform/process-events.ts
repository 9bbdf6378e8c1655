/**
 * The events of a node's `process`. With a listener, a service survives an error that nothing has caught, as it does in
 * Node.js.
 */
import { EventEmitter } from "node:events";
import { type HostEnvironment, Refusal } from "@workbook/harness";
import { thrownInTicks } from "./ticks.ts";

export class ProcessEvents {
  /** The object that the node sees as `process`. `process.ts` adds the members that aren't about events. */
  readonly emitter = new EventEmitter();
  private readonly onSurvive: (error: unknown) => void;
  private readonly survivedErrors: unknown[] = [];
  private hasExited = false;

  constructor(onSurvive: (error: unknown) => void) {
    this.onSurvive = onSurvive;
  }

  /**
   * Passes an error to the service's listeners, or else throws it. A broken rule or a failed assertion always fails the
   * run.
   */
  handle(error: unknown, origin: "uncaughtException" | "unhandledRejection"): void {
    const isFatal = this.hasExited || error instanceof Refusal || Object(error).name === "AssertionError";
    if (isFatal) throw error;

    this.survivedErrors.push(error);
    this.onSurvive(error);
    const promise = Promise.reject(error);
    promise.catch(() => {});

    // `emit` returns whether there was a listener.
    if (origin === "unhandledRejection" && this.emitter.emit(origin, error, promise)) return;
    this.emitter.emit("uncaughtExceptionMonitor", error, origin);
    if (!this.emitter.emit("uncaughtException", error, origin)) throw error;
  }

  /**
   * For `process.exit()`. If a listener has handled an error before, that error is reported as the cause of the exit.
   */
  rethrowOnExit(): void {
    if (this.survivedErrors.length === 0) return;

    this.hasExited = true;
    // Also raise an unhandled rejection, because the caller of `process.exit()` could catch the throw below.
    void Promise.reject(this.survivedErrors.at(-1));
    throw this.survivedErrors.at(-1);
  }

  /** Returns a host that reports only the rejections that no listener handles. */
  filter(host: HostEnvironment): HostEnvironment {
    const rejections = async (): Promise<readonly unknown[]> => {
      const errors = await host.rejections();
      const fatal: unknown[] = [];
      for (const error of errors) {
        const wasThrown = thrownInTicks.delete(error);
        try {
          this.handle(error, wasThrown ? "uncaughtException" : "unhandledRejection");
        } catch (thrown) {
          fatal.push(thrown);
        }
      }

      // A listener may have started more work.
      return errors.length === 0 ? [] : [...fatal, ...(await rejections())];
    };
    return { ...host, rejections };
  }
}
