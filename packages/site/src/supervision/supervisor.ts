/**
 * A supervisor for a web worker: it runs one job at a time under a watchdog, replaces a worker that crashes or goes
 * silent, and retries the job once. A worker sends one reply to each request, and may send notices before it.
 */
import { errorMessage } from "../util.ts";
import { hasCode, SiteError, type WorkerRole } from "./problem.ts";
import { Watchdog } from "./watchdog.ts";

/** Longer than the time limit of a step, so that the checker itself reports a learner's slow handler. */
const defaultLimitSeconds = 90;

/** Messages that aren't replies. A worker's own `progress` messages aren't either. */
export type Notice =
  | { readonly kind: "heartbeat" }
  | { readonly kind: "crashed"; readonly message?: string | undefined };

/** A running worker. It reports an uncaught error as a `crashed` notice. */
export interface WorkerHandle {
  readonly port: { postMessage(message: unknown): void; onmessage: ((event: MessageEvent) => void) | null };
  /** Terminates the worker immediately. */
  end(): void;
}

export function toHandle(worker: Worker): WorkerHandle {
  const reportCrash = ({ message }: Event & { readonly message?: string }) =>
    worker.dispatchEvent(new MessageEvent("message", { data: { kind: "crashed", message } satisfies Notice }));
  worker.onerror = reportCrash;
  worker.onmessageerror = reportCrash;
  return { port: worker, end: () => worker.terminate() };
}

/** Starts a worker from the text of its script. */
export function startScript(script: string): WorkerHandle {
  const url = URL.createObjectURL(new Blob([script], { type: "text/javascript" }));
  const { port, end } = toHandle(new Worker(url));
  return {
    port,
    end() {
      end();
      URL.revokeObjectURL(url);
    },
  };
}

interface SupervisorOptions<Request, Reply> {
  readonly role: WorkerRole;
  readonly start: () => WorkerHandle;
  /** Prepares each new worker for jobs. */
  readonly setUp?: (connection: Connection<Request, Reply>) => Promise<unknown>;
}

type Job<Request, Reply, Result> = (connection: Connection<Request, Reply>) => Promise<Result>;

export class Supervisor<Request, Reply> {
  private readonly options: SupervisorOptions<Request, Reply>;
  private connection: Connection<Request, Reply> | undefined;
  private lastJob: Promise<unknown> = Promise.resolve();
  /**
   * The latest failure to start. The jobs that were waiting share it, instead of each waiting for two more timeouts.
   */
  private startFailure: SiteError | undefined;
  private isClosed = false;

  constructor(options: SupervisorOptions<Request, Reply>) {
    this.options = options;
  }

  /**
   * Runs a job after all earlier ones, and starts a worker for it if none is running. Only a `SiteError` is retried.
   * @throws SiteError when both attempts fail
   */
  run<Result>(job: Job<Request, Reply, Result>): Promise<Result> {
    const earlierFailure = this.startFailure;

    const result = this.lastJob.then(() => {
      if (this.startFailure !== earlierFailure) throw this.startFailure;
      return this.attempt(job).catch((error) =>
        error instanceof SiteError ? this.attempt(job) : Promise.reject(error),
      );
    });

    this.lastJob = result.catch((error) => {
      if (hasCode(error, "worker-not-started")) this.startFailure = error;
    });

    return result;
  }

  /** Terminates the worker for good. Jobs that wait for it never settle. */
  close(): void {
    this.isClosed = true;
    this.connection?.end();
  }

  private async attempt<Result>(job: Job<Request, Reply, Result>): Promise<Result> {
    if (this.isClosed) return new Promise(() => {});
    const connection = this.connection?.isAlive ? this.connection : await this.connect();
    try {
      return await job(connection);
    } catch (error) {
      if (error instanceof SiteError) connection.end();
      throw error;
    }
  }

  private async connect(): Promise<Connection<Request, Reply>> {
    const { role, start, setUp } = this.options;
    try {
      this.connection = new Connection(role, start());
    } catch (error) {
      throw new SiteError({ code: "worker-not-started", role, detail: errorMessage(error) });
    }

    try {
      await setUp?.(this.connection);
      return this.connection;
    } catch (error) {
      this.connection.end();
      const isWorkerFailure = error instanceof SiteError && "role" in error.problem;
      throw isWorkerFailure ? new SiteError({ ...error.problem, code: "worker-not-started" }) : error;
    }
  }
}

interface RequestOptions<Reply> {
  /** How long the worker may be silent. */
  readonly limitSeconds?: number;
  readonly onProgress?: (message: Extract<Reply, { kind: "progress" }>) => void;
}

interface PendingRequest<Reply> extends RequestOptions<Reply> {
  readonly watchdog: Watchdog;
  resolve(reply: Reply): void;
  reject(error: SiteError): void;
}

/** The page's end of one worker, from its start until it fails or is terminated. */
export class Connection<Request, Reply> {
  isAlive = true;
  private readonly role: WorkerRole;
  private readonly worker: WorkerHandle;
  private pending: PendingRequest<Reply> | undefined;
  private failure: SiteError | undefined;

  constructor(role: WorkerRole, worker: WorkerHandle) {
    this.role = role;
    this.worker = worker;
    worker.port.onmessage = ({ data }) => this.receive(data);
  }

  /** Sends a message that gets no reply. */
  post(message: Request): void {
    this.worker.port.postMessage(message);
  }

  /** @throws SiteError when the worker crashes or goes silent */
  request(message: Request, options: RequestOptions<Reply> = {}): Promise<Reply> {
    return new Promise((resolve, reject) => {
      if (this.failure) reject(this.failure);
      if (!this.isAlive) return;

      this.post(message);
      const watchdog = new Watchdog(options.limitSeconds ?? defaultLimitSeconds, () => this.fail("worker-silent"));
      this.pending = { ...options, watchdog, resolve, reject };
    });
  }

  end(): void {
    this.takePending();
    this.isAlive = false;
    this.worker.end();
  }

  private receive(data: Reply): void {
    const { kind, message } = (data ?? {}) as { readonly kind?: string; readonly message?: string };
    this.pending?.watchdog.feed();

    if (kind === "crashed") this.fail("worker-crashed", message);
    else if (kind === "progress") this.pending?.onProgress?.(data as Extract<Reply, { kind: "progress" }>);
    else if (kind !== "heartbeat") this.takePending()?.resolve(data);
  }

  private fail(code: "worker-crashed" | "worker-silent", detail?: string): void {
    this.failure = new SiteError({ code, role: this.role, detail });
    this.takePending()?.reject(this.failure);
    this.end();
  }

  private takePending(): PendingRequest<Reply> | undefined {
    const { pending } = this;
    this.pending = undefined;
    pending?.watchdog.stop();
    return pending;
  }
}
