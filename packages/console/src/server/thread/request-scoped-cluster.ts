import { ClientError, type ClientSettings, Cluster, type Destination, type RequestOptions } from "@chronik/client";
import { abortable, nodeClock } from "@chronik/common";
import type { AnyApi, MetadataResponse, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { RetryTimeout } from "../api/failure.ts";

export interface RequestScopeOptions {
  /**
   * This node is reached at the shared client's bootstrap address, because its advertised address may not work locally.
   */
  readonly ownNode: number;
  /** Aborted when the viewer disconnects. */
  readonly signal: AbortSignal;
  /** How long the client may keep retrying. */
  readonly timeoutMs: number;
}

/**
 * A per-request view of a shared client. It stops sending requests when the viewer disconnects or the timeout expires.
 */
export class RequestScopedCluster extends Cluster {
  readonly #shared: Cluster;
  readonly #options: RequestScopeOptions;
  readonly #untilMs: number;
  /** The error that caused the latest retry. */
  #lastFailure: unknown = null;

  constructor(shared: Cluster, settings: ClientSettings, options: RequestScopeOptions) {
    super([], settings);
    this.#shared = shared;
    this.#options = options;
    this.#untilMs = nodeClock.monotonicMs() + options.timeoutMs;
  }

  override request<Api extends AnyApi>(
    target: Destination,
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    return this.#limited(() => this.#shared.request(this.#destinationOf(target), api, body, options));
  }

  override connectionTo(target: Destination): ReturnType<Cluster["connectionTo"]> {
    return this.#limited(() => this.#shared.connectionTo(this.#destinationOf(target)));
  }

  override describe(topics: readonly string[] | null, creating?: boolean): Promise<MetadataResponse> {
    return this.#limited(() => this.#shared.describe(topics, creating));
  }

  override brokers(): Promise<readonly number[]> {
    return this.#limited(() => this.#shared.brokers());
  }

  override responseError(...what: Parameters<Cluster["responseError"]>): ClientError {
    const failure = super.responseError(...what);
    this.#lastFailure = failure;
    return failure;
  }

  override metadataError(message: string): ClientError {
    const failure = super.metadataError(message);
    this.#lastFailure = failure;
    return failure;
  }

  #destinationOf(target: Destination): Destination {
    return target === this.#options.ownNode ? "any" : target;
  }

  async #limited<Result>(send: () => Promise<Result>): Promise<Result> {
    const { signal, timeoutMs } = this.#options;
    signal.throwIfAborted();
    if (nodeClock.monotonicMs() > this.#untilMs) {
      const late = `the cluster did not respond within ${timeoutMs / 1000} s`;
      throw new RetryTimeout(late, { cause: this.#lastFailure ?? new ClientError("TIMED_OUT", late) });
    }
    try {
      return await abortable(send(), signal);
    } catch (error) {
      this.#lastFailure = error;
      throw error;
    }
  }
}
