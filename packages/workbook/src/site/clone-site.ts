/**
 * The site of a clone, which has only its sources. It serves a build of the current sources if there is one. Until
 * then, a _preview_ (a development server) compiles just the pages that are opened, and the site is built in the
 * background.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import type { Duplex } from "node:stream";
import { Child } from "../serving/child.ts";
import { forward, forwardSocket, pathOf } from "../serving/loopback.ts";
import { isNavigation, isPageImport, send, sendReload, waitFor } from "../serving/waiting.ts";
import { type FileHandler, serveBuiltFiles } from "./built-files.ts";
import { findBuild, fingerprintSite } from "./site-sources.ts";

/** The build starts once the preview has had nothing to do for this long. */
const quietMs = 15_000;
/** The sources are checked for each page, and at most this often for the workbench's assets, such as a grader. */
const recheckMs = 2_000;

const previewTexts = {
  title: "Preparing the course site…",
  explanation: "This page opens by itself in a moment. The rest is built in the background, so later starts are quick.",
  failureTitle: "The course site didn't start",
};
const buildTexts = {
  title: "Building the API reference and the search index…",
  explanation: `This takes a few minutes, once for each version of the course. Keep <code>npm start</code> running, and
    this page will open by itself. <a href="/course.html">The lessons</a> work in the meantime.`,
  failureTitle: "The site couldn't be built",
};

export class CloneSite {
  private readonly root: string;
  private readonly script: string;
  private fingerprint = "";
  private checkedAt = 0;
  private builtFiles: FileHandler | undefined;
  private builder: Child<void> | undefined;
  private preview: Child<number> | undefined;
  /** Each open page of the preview keeps a WebSocket. */
  private previewPageCount = 0;
  private readonly quietTimer = setTimeout(() => this.onQuiet(), quietMs).unref();

  /** @param script goes into each page */
  constructor(root: string, script: string) {
    this.root = root;
    this.script = script;
  }

  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = pathOf(request);
    const isPage = /(\/|\.html)$/.test(path) || isNavigation(request);
    const isCheckDue = this.checkedAt === 0 || (path.endsWith(".bin") && Date.now() - this.checkedAt > recheckMs);
    if (isPage || isPageImport(request) || isCheckDue) this.checkSources();

    const { builtFiles, preview } = this;
    if (builtFiles) {
      // A page of the preview keeps working, and moves to the build when it follows a link.
      if (isPageImport(request)) return builtFiles(request, response, () => sendReload(response));
      const mayBePreviewFile = !isPage && preview?.isRunning;
      return builtFiles(request, response, mayBePreviewFile ? () => this.askPreview(request, response) : undefined);
    }

    const isInReference = /^\/api(\/|$)/.test(path);
    const isFromOldBuild = path.startsWith("/assets/");
    if (!isInReference && !isFromOldBuild) return this.askPreview(request, response);
    if (isPageImport(request)) return sendReload(response);
    if (isFromOldBuild) return send(response, 404, "text/plain", "The course has changed. Reload the page.");

    if (await waitFor(this.build(), buildTexts, request, response)) await this.handle(request, response);
  }

  handleSocket(request: IncomingMessage, socket: Duplex): void {
    const target = this.preview?.isRunning ? this.preview.result : undefined;
    void forwardSocket(request, socket, target);
    if (!target) return;

    this.previewPageCount++;
    socket.once("close", () => {
      this.previewPageCount--;
      this.quietTimer.refresh();
    });
  }

  async close(): Promise<void> {
    clearTimeout(this.quietTimer);
    await this.stopChildren();
  }

  private checkSources(): void {
    const fingerprint = fingerprintSite(this.root);
    if (fingerprint !== this.fingerprint) void this.stopChildren();

    const folder = findBuild(this.root, fingerprint);
    this.builtFiles = folder === undefined ? undefined : serveBuiltFiles(folder, this.script);
    this.fingerprint = fingerprint;
    this.checkedAt = Date.now();
  }

  private stopChildren(): Promise<unknown> {
    const stopping = [this.preview?.stop(), this.builder?.stop()];
    this.builder = undefined;
    return Promise.all(stopping);
  }

  private async askPreview(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (!this.preview?.isRunning) this.preview = this.startChild("preview.ts", { script: this.script });
    this.quietTimer.refresh();

    const { result } = this.preview;
    if (await waitFor(result, previewTexts, request, response)) forward(request, response, await result);
  }

  private onQuiet(): void {
    try {
      this.checkSources();
    } catch {
      // An update or a checkout is halfway through.
      this.quietTimer.refresh();
      return;
    }

    if (this.builtFiles && this.previewPageCount === 0) void this.preview?.stop();
    // A failed build is tried again only for a reader who waits for it, and who then sees the error.
    if (!this.builtFiles && !this.builder) this.build().catch(() => {});
  }

  /** Also resolves if the sources change in the meantime, which leaves no build. */
  private async build(): Promise<void> {
    if (!this.builder?.isRunning) {
      this.builder = this.startChild("background-build.ts", { fingerprint: this.fingerprint });
      this.builder.lowerPriority();
    }

    const { builder } = this;
    await builder.result;
    void builder.stop();
    this.onQuiet();
  }

  /** By path, because the site's package depends on this one. */
  private startChild<Result>(name: string, options: object): Child<Result> {
    return new Child(join(this.root, "packages", "site", "src", "local", name), options);
  }
}
