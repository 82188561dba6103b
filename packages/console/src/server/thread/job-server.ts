import type { MessagePort } from "node:worker_threads";
import { Cluster } from "@chronik/client";
import { abortable } from "@chronik/common";
import type { Transport } from "@chronik/schema-registry/serde";
import { type ApiRequest, type ReadLimits, StreamedResponse } from "../api/api-request.ts";
import { failureOf, failureOfChange } from "../api/failure.ts";
import { MinIsr } from "../api/min-isr.ts";
import { dispatch } from "../api/routes.ts";
import { Semaphore } from "../api/semaphore.ts";
import { interruptionOf, isChange } from "./change.ts";
import type { FromThread, Job, RegistryCaller, ToThread } from "./messages.ts";
import { RequestScopedCluster } from "./request-scoped-cluster.ts";
import { ViewerClusters } from "./viewer-clusters.ts";

/** A job in progress. */
interface Running {
  readonly viewer: string;
  readonly cancellation: AbortController;
  /** Called when the node is ready for the next chunk. */
  next: () => void;
}

/** The retry timeout. A person reloads a page sooner than a program gives up. */
const RETRY_TIMEOUT_MS = 10_000;
const PAGE_MS = 1000;

const JSON_HEADERS = { "content-type": "application/json; charset=utf-8" };

/**
 * Runs the jobs that arrive on the port until it closes.
 *
 * @param pageMs Time limit for reading one page of records.
 */
export function serveJobs(port: Pick<MessagePort, "on" | "postMessage">, pageMs = PAGE_MS): void {
  const server = new JobServer((message, transfer = []) => port.postMessage(message, transfer), pageMs);
  port.on("message", (message: ToThread) => server.onMessage(message));
}

type Post = (message: FromThread, transfer?: ArrayBuffer[]) => void;

class JobServer {
  readonly #post: Post;
  readonly #running = new Map<number, Running>();
  readonly #clusters = new ViewerClusters();
  readonly #minIsr = new MinIsr();
  readonly #limits: ReadLimits;
  /** The calls to the node that await a response. */
  readonly #calls = new Map<number, (response: never) => void>();
  #lastCall = 0;

  constructor(post: Post, pageMs: number) {
    this.#post = post;
    this.#limits = { lists: new Semaphore(4), downloads: new Semaphore(4), pageMs };
  }

  onMessage(message: ToThread): void {
    if (message.kind === "job") void this.#run(message.job);
    else if (message.kind === "next") this.#running.get(message.id)?.next();
    else if (message.kind === "cancel") this.#running.get(message.id)?.cancellation.abort();
    else if ("call" in message) this.#calls.get(message.call)?.(message.response as never);
    else {
      for (const { viewer, cancellation } of this.#running.values())
        if (viewer === message.viewer) cancellation.abort();
      this.#clusters.forget(message.viewer);
    }
  }

  async #run(job: Job): Promise<void> {
    const { id } = job;
    const running: Running = { viewer: job.viewer.id, cancellation: new AbortController(), next: () => {} };
    const { signal } = running.cancellation;
    this.#running.set(id, running);
    const own: Cluster[] = [];
    let hasBegun = false;
    try {
      const result = await dispatch(job, this.#requestOf(job, signal, own));
      hasBegun = true;
      if (result instanceof StreamedResponse) await this.#stream(job, result, running);
      else this.#respond(job, 200, result);
    } catch (error) {
      if (hasBegun) this.#post({ kind: "end", id, isComplete: false });
      else if (!signal.aborted) this.#fail(job, error);
      else this.#respond(job, 401, { error: "You have signed out.", signIn: true, ...interruptionOf(job) });
    } finally {
      for (const cluster of own) cluster.close();
      this.#running.delete(id);
    }
  }

  #requestOf(job: Job, signal: AbortSignal, own: Cluster[]): ApiRequest {
    const { cluster, settings } = this.#clusters.accessOf(job.viewer, job.endpoint);
    const limits = { ownNode: job.endpoint.nodeId, signal };
    return {
      cluster: new RequestScopedCluster(cluster, settings, { ...limits, timeoutMs: RETRY_TIMEOUT_MS }),
      ownCluster: (options) => {
        const made = new Cluster([job.endpoint], settings);
        own.push(made);
        const scope = options?.ignoresSignal ? { ...limits, signal: new AbortController().signal } : limits;
        return new RequestScopedCluster(made, settings, { ...scope, timeoutMs: Number.POSITIVE_INFINITY });
      },
      registry: job.registryCaller === undefined ? null : this.#registryTransport(job.registryCaller, signal),
      readDeliveryCounts: (groupId) => this.#callNode(signal, (call) => ({ kind: "deliveryCounts", call, groupId })),
      username: job.viewer.credentials?.username ?? null,
      query: new URLSearchParams(job.url.split("?")[1]),
      body: job.body,
      facts: job.facts,
      limits: this.#limits,
      minIsr: this.#minIsr,
      signal,
    };
  }

  #registryTransport(caller: RegistryCaller, signal: AbortSignal): Transport {
    return ({ path }) => this.#callNode(signal, (call) => ({ kind: "registry", call, path, caller }));
  }

  #callNode<Response>(signal: AbortSignal, messageOf: (call: number) => FromThread): Promise<Response> {
    signal.throwIfAborted();
    const call = ++this.#lastCall;
    const response = new Promise<Response>((resolve) => this.#calls.set(call, resolve));
    this.#post(messageOf(call));
    return abortable(response, signal).finally(() => this.#calls.delete(call));
  }

  #fail(job: Job, error: unknown): void {
    const failure = (isChange(job) ? failureOfChange : failureOf)(error, job.viewer.credentials !== null);
    if (failure !== null) return this.#respond(job, failure.status, failure.body);
    this.#post({ kind: "fault", request: `${job.method} ${job.url.split("?")[0]}`, error: error as Error });
    this.#respond(job, 500, { error: "Internal error. See the node's log for details.", ...interruptionOf(job) });
  }

  #respond({ id }: Job, status: number, body: unknown): void {
    // A dedicated buffer, so that it can be transferred.
    const bytes = new TextEncoder().encode(JSON.stringify(body));
    this.#post({ kind: "head", id, status, headers: JSON_HEADERS });
    this.#post({ kind: "chunk", id, bytes }, [bytes.buffer as ArrayBuffer]);
    this.#post({ kind: "end", id, isComplete: true });
  }

  /** Sends each chunk only after the previous one has been accepted. */
  async #stream({ id }: Job, { headers, chunks }: StreamedResponse, running: Running): Promise<void> {
    this.#post({ kind: "head", id, status: 200, headers });
    for await (const chunk of chunks) {
      const accepted = new Promise<void>((resolve) => {
        running.next = resolve;
      });
      // Copy the chunk, because it may be a view of a much larger buffer.
      const bytes = new Uint8Array(chunk);
      this.#post({ kind: "chunk", id, bytes }, [bytes.buffer]);
      await abortable(accepted, running.cancellation.signal);
    }
    this.#post({ kind: "end", id, isComplete: true });
  }
}
