import type { ClientSettings, RequestOptions } from "@chronik/client";
import { ClientError, Cluster, type Destination } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import type { AnyApi, MetadataResponse, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { RetryTimeout } from "../api/failure.ts";
import { abortable } from "./abortable.ts";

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
  readonly #ownNode: number;
  readonly #signal: AbortSignal;
  readonly #timeoutMs: number;
  readonly #untilMs: number;
  /** The error that caused the latest retry. */
  #lastFailure: unknown = null;

  constructor(shared: Cluster, settings: ClientSettings, { ownNode, signal, timeoutMs }: RequestScopeOptions) {
    super([], settings);
    this.#shared = shared;
    this.#ownNode = ownNode;
    this.#signal = signal;
    this.#timeoutMs = timeoutMs;
    this.#untilMs = nodeClock.monotonicMs() + timeoutMs;
  }

  override request<Api extends AnyApi>(
    target: Destination,
    api: Api,
    body: RequestInputOf<Api>,
    options?: RequestOptions,
  ): Promise<ResponseOf<Api>> {
    return this.#limited(() => this.#shared.request(target === this.#ownNode ? "any" : target, api, body, options));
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

  async #limited<Result>(send: () => Promise<Result>): Promise<Result> {
    this.#signal.throwIfAborted();
    if (nodeClock.monotonicMs() > this.#untilMs) {
      const late = `the cluster did not respond within ${this.#timeoutMs / 1000} s`;
      throw new RetryTimeout(this.#lastFailure ?? new ClientError("TIMED_OUT", late));
    }
    try {
      return await abortable(this.#signal, send());
    } catch (error) {
      this.#lastFailure = error;
      throw error;
    }
  }
}
