import { Worker } from "node:worker_threads";
import type { Logger } from "@chronik/broker";
import type { FromThread, Job, ReadDeliveryCounts, ReadRegistry, ToThread } from "./messages.ts";

/** Receives the response to one job. */
export interface ResponseSink {
  head(status: number, headers: Readonly<Record<string, string>>): void;
  /** @param next Call when ready for the next chunk. */
  chunk(bytes: Uint8Array, next: () => void): void;
  end(isComplete: boolean): void;
  /** The thread has failed. No more calls follow. */
  failed(error: Error): void;
}

export type ThreadPort = Pick<Worker, "postMessage" | "on" | "terminate" | "unref">;

export interface ConsoleThreadOptions {
  readonly logger: Logger;
  readonly readRegistry?: ReadRegistry | null;
  readonly readDeliveryCounts: ReadDeliveryCounts;
  /** Default: the built worker next to this file. */
  readonly start?: () => ThreadPort;
}

type RegistryMessage = Extract<FromThread, { kind: "registry" }>;
type DeliveryCountsMessage = Extract<FromThread, { kind: "deliveryCounts" }>;

/** The thread is terminated after this idle time to free its memory. */
const IDLE_MS = 10 * 60_000;

/**
 * Runs the console's cluster queries on a worker thread, so that the node's event loop only forwards bytes, however
 * large the data is. The thread is started on demand and restarted after a failure.
 */
export class ConsoleThread {
  readonly #logger: Logger;
  readonly #readRegistry: ReadRegistry | null;
  readonly #readDeliveryCounts: ReadDeliveryCounts;
  readonly #start: () => ThreadPort;
  readonly #sinks = new Map<number, ResponseSink>();
  #thread: ThreadPort | null = null;
  #lastId = 0;
  #idle: NodeJS.Timeout | undefined;

  constructor({ logger, readRegistry = null, readDeliveryCounts, start }: ConsoleThreadOptions) {
    this.#logger = logger;
    this.#readRegistry = readRegistry;
    this.#readDeliveryCounts = readDeliveryCounts;
    this.#start = start ?? (() => new Worker(new URL("./console-worker.js", import.meta.url)));
  }

  /** @returns A function that cancels the job. The sink receives no further calls. */
  run(job: Omit<Job, "id">, sink: ResponseSink): () => void {
    const id = ++this.#lastId;
    clearTimeout(this.#idle);
    this.#sinks.set(id, sink);
    this.#thread ??= this.#spawn();
    this.#post({ kind: "job", job: { ...job, id } });
    return () => {
      if (this.#done(id)) this.#post({ kind: "cancel", id });
    };
  }

  /** Cancels a viewer's jobs and closes the viewer's connections. */
  forget(viewer: string): void {
    this.#post({ kind: "forget", viewer });
  }

  async close(): Promise<void> {
    const thread = this.#thread;
    this.#thread = null;
    clearTimeout(this.#idle);
    this.#sinks.clear();
    await thread?.terminate();
  }

  #spawn(): ThreadPort {
    const thread = this.#start();
    // The thread must not keep the process alive. Abandoning its work loses no data.
    thread.unref();
    thread.on("message", (message: FromThread) => {
      if (message.kind === "registry") void this.#relayToRegistry(thread, message);
      else if (message.kind === "deliveryCounts") void this.#relayDeliveryCounts(thread, message);
      else this.#onMessage(message);
    });
    thread.on("error", (error: Error) => this.#onThreadError(thread, error));
    return thread;
  }

  #post(message: ToThread): void {
    this.#thread?.postMessage(message);
  }

  async #relayToRegistry(thread: ThreadPort, { call, path, caller }: RegistryMessage): Promise<void> {
    const response = await this.#readRegistry!(path, caller).catch(({ message }: Error) => ({
      status: 503,
      body: JSON.stringify({ message: `the schema registry is unavailable: ${message}` }),
    }));
    thread.postMessage({ kind: "registry", call, response } satisfies ToThread);
  }

  async #relayDeliveryCounts(thread: ThreadPort, { kind, call, groupId }: DeliveryCountsMessage): Promise<void> {
    thread.postMessage({ kind, call, response: await this.#readDeliveryCounts(groupId) } satisfies ToThread);
  }

  #onMessage(message: Exclude<FromThread, RegistryMessage | DeliveryCountsMessage>): void {
    if (message.kind === "fault") {
      const { request, error } = message;
      return this.#logger.error("a request to the console failed", { request, error });
    }
    const { id } = message;
    const sink = this.#sinks.get(id);
    if (sink === undefined) return;
    if (message.kind === "head") sink.head(message.status, message.headers);
    else if (message.kind === "chunk") sink.chunk(message.bytes, () => this.#post({ kind: "next", id }));
    else {
      this.#done(id);
      sink.end(message.isComplete);
    }
  }

  #done(id: number): boolean {
    const existed = this.#sinks.delete(id);
    if (existed && this.#sinks.size === 0) this.#idle = setTimeout(() => void this.close(), IDLE_MS).unref();
    return existed;
  }

  #onThreadError(thread: ThreadPort, error: Error): void {
    if (thread !== this.#thread) return;
    this.#thread = null;
    this.#logger.warn("the console's thread failed; the next request starts another one", { error: error.message });
    const sinks = [...this.#sinks.values()];
    this.#sinks.clear();
    for (const sink of sinks) sink.failed(error);
  }
}
