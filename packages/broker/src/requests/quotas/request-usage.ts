import {
  type AnyApi,
  createPartitions,
  createTopics,
  deleteTopics,
  metadata,
  produce,
  writeTxnMarkers,
} from "@chronik/kafka-protocol";
import { listDelayedJobs } from "@chronik/kafka-protocol/internal";
import { isFetchApi } from "../../metrics/index.ts";
import type { RequestContext, RequestQuota } from "../../ports.ts";
import type { QuotaKeeper, Share } from "./quota-keeper.ts";
import type { TokenBucket } from "./token-bucket.ts";
import type { WindowedRate } from "./windowed-rate.ts";

/**
 * The first versions that support THROTTLING_QUOTA_EXCEEDED. Older requests are executed and throttled afterwards
 * (KIP-599).
 */
const MUTATIONS_REJECTED_FROM: ReadonlyMap<AnyApi, number> = new Map<AnyApi, number>([
  [createTopics, 6],
  [deleteTopics, 5],
  [createPartitions, 3],
  // Metadata creates topics as a side effect, and clients retry for those that were not created.
  [metadata, 0],
]);
const THROTTLE_MS_MAX = 2 ** 31 - 1;

/** The connection of a request. */
interface MutableConnection {
  muteUntil(untilMs: number): void;
}

interface ReceivedRequest {
  readonly api: AnyApi;
  readonly context: RequestContext;
  readonly requestBytes: number;
}

/**
 * Charges one request to its client's quotas and computes the throttle time.
 *
 * Produced bytes are charged on arrival, so that pipelined requests are throttled immediately. Everything else is
 * charged with the response.
 */
export class RequestUsage implements RequestQuota {
  readonly #keeper: QuotaKeeper;
  readonly #connection: MutableConnection;
  readonly #request: ReceivedRequest;
  readonly #user: string;
  readonly #clientId: string;
  readonly #worked: Share<WindowedRate> | null;
  readonly #mutations: Share<TokenBucket> | null;
  #fetched: Share<WindowedRate> | null = null;
  /** Start of the handler time not yet charged; null while the handler is not running. */
  #workedFromMs: number | null = null;
  #throttledUntilMs = 0;

  constructor(keeper: QuotaKeeper, connection: MutableConnection, request: ReceivedRequest) {
    this.#keeper = keeper;
    this.#connection = connection;
    this.#request = request;
    const { api, context, requestBytes } = request;
    this.#user = context.principal.slice(context.principal.indexOf(":") + 1);
    this.#clientId = context.clientId ?? "";
    const nowMs = keeper.clock.monotonicMs();
    this.#worked = keeper.worked.of(this.#user, this.#clientId, nowMs);
    this.#mutations = MUTATIONS_REJECTED_FROM.has(api) ? keeper.mutations.of(this.#user, this.#clientId, nowMs) : null;
    if (this.#worked !== null) this.#workedFromMs = nowMs;
    if (isFetchApi(api.key) || api === listDelayedJobs)
      this.#fetched = keeper.fetched.of(this.#user, this.#clientId, nowMs);
    if (api === produce) this.#produced(requestBytes, nowMs);
  }

  /** The context to pass to the handler. */
  get context(): RequestContext {
    return this.#fetched === null && this.#mutations === null
      ? this.#request.context
      : { ...this.#request.context, quota: this };
  }

  get fetchedBytesMax(): number {
    if (this.#fetched === null) return Number.POSITIVE_INFINITY;
    const { count, sizeMs } = this.#keeper.windows;
    return Math.max(1, Math.floor((this.#fetched.limit * Math.max(1, count - 1) * sizeMs) / 1000));
  }

  takeFetched(bytes: number): boolean {
    if (this.#fetched === null || bytes === 0) return true;
    const { limit, meter } = this.#fetched;
    const nowMs = this.#keeper.clock.monotonicMs();
    const excessMs = meter.excessMs(limit, nowMs, bytes);
    if (excessMs > 0) this.#throttleUntil(nowMs + excessMs);
    // A batch that exceeds the whole quota would otherwise block its consumer forever.
    const isTaken = excessMs === 0 || meter.isIdle(nowMs);
    if (isTaken) meter.add(bytes, nowMs);
    return isTaken;
  }

  get limitsMutations(): boolean {
    return this.#mutations !== null;
  }

  takeMutations(partitions: number): boolean {
    if (this.#mutations === null) return true;
    const { limit, meter } = this.#mutations;
    const { api, context } = this.#request;
    const nowMs = this.#keeper.clock.monotonicMs();
    const isStrict = context.apiVersion >= MUTATIONS_REJECTED_FROM.get(api)!;
    const isTaken = !isStrict || meter.excessMs(limit, nowMs) === 0;
    if (isTaken) meter.take(partitions, limit, nowMs);
    if (!isTaken || !isStrict) this.#throttleUntil(nowMs + meter.excessMs(limit, nowMs));
    return isTaken;
  }

  /** Called when the handler returns, with or without a response. */
  handled(): void {
    this.#countWork();
    this.#workedFromMs = null;
  }

  /** Returns the response with its throttle time, or null if there is no response. */
  onResponse<Response>(response: Response | null): Response | null {
    const nowMs = this.#keeper.clock.monotonicMs();
    this.#countWork();
    const { api } = this.#request;
    if (this.#worked !== null && response !== null && api !== writeTxnMarkers) {
      const excessMs = this.#worked.meter.excessMs(this.#worked.limit, nowMs);
      this.#throttleUntil(nowMs + Math.min(excessMs, this.#keeper.windows.sizeMs));
    }
    const throttleTimeMs = Math.min(THROTTLE_MS_MAX, Math.ceil(this.#throttledUntilMs - nowMs));
    if (throttleTimeMs <= 0) return response;
    this.#connection.muteUntil(this.#throttledUntilMs);
    return response && { ...response, throttleTimeMs };
  }

  #produced(bytes: number, nowMs: number): void {
    const share = this.#keeper.produced.of(this.#user, this.#clientId, nowMs);
    if (share === null) return;
    share.meter.add(bytes, nowMs);
    const excessMs = share.meter.excessMs(share.limit, nowMs);
    if (excessMs === 0) return;
    this.#throttleUntil(nowMs + excessMs);
    this.#connection.muteUntil(this.#throttledUntilMs);
  }

  #throttleUntil(untilMs: number): void {
    this.#throttledUntilMs = Math.max(this.#throttledUntilMs, untilMs);
  }

  #countWork(): void {
    if (this.#worked === null || this.#workedFromMs === null) return;
    const nowMs = this.#keeper.clock.monotonicMs();
    // Converts milliseconds to percent of a second.
    this.#worked.meter.add((nowMs - this.#workedFromMs) / 10, nowMs);
    this.#workedFromMs = nowMs;
  }
}
