import {
  type AnyApi,
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  fetch,
  ProtocolError,
  type RequestHeader,
  unsupportedApiVersions,
} from "@chronik/kafka-protocol";
import type { Buffers, TimerHandle } from "@chronik/wal";
import { rethrowViolation } from "@chronik/wal/internal";
import { checkBytes } from "../../checks.ts";
import type { RequestMeter } from "../../metrics/index.ts";
import { isFetchApi } from "../../metrics/index.ts";
import type { ClientConnection, ConnectionLifetime, Logger, RequestContext, Timers } from "../../ports.ts";
import type { Handler, Respond } from "../dispatch/handler.ts";
import { ClientThrottle } from "../quotas/client-throttle.ts";
import type { QuotaKeeper } from "../quotas/quota-keeper.ts";
import { type AuthenticationServices, authenticatorFor, type SaslAuthenticator } from "./authentication.ts";
import { isProduce, summaryLookup } from "./batch-summaries.ts";
import { ClientReader } from "./client-reader.ts";
import { ELEMENT_LIMITS } from "./element-limits.ts";
import { encodeBoundedResponse } from "./encode-response.ts";
import { foreignRequest } from "./foreign-protocol.ts";
import { FrameError, FrameReader, LENGTH_BYTES } from "./frame-reader.ts";
import type { FramedInput, FramedSession, ReceivedFrame, ReceivedProgress } from "./framed-input.ts";
import { hasVersion } from "./has-version.ts";
import type { Sender } from "./memory-pool.ts";
import { SessionMemory } from "./session-memory.ts";
import { UNAUTHENTICATED_REQUESTS_MAX, type UnauthenticatedSession } from "./unauthenticated-memory.ts";

/** Maximum number of in-flight requests per connection. */
const REQUESTS_IN_FLIGHT_MAX = 256;
/**
 * Maximum bytes of in-flight requests per connection: one journal group. More would only queue, and live long enough to
 * need a full garbage collection.
 */
const REQUEST_BYTES_IN_FLIGHT_MAX = 8 * 1024 * 1024;
/** Maximum bytes of unwritten responses per connection before request processing pauses. */
const RESPONSE_BYTES_READY_MAX = 1024 * 1024;
/** How long the requests in flight of a revoked client may take. Exceeds the timeout of a change of credentials. */
const REVOKED_MS_MAX = 15_000;

/** The principal of a client with neither SASL authentication nor a certificate. */
const ANONYMOUS = "User:ANONYMOUS";

export interface SessionOptions {
  readonly connection: ClientConnection;
  readonly handlers: ReadonlyMap<number, Handler>;
  readonly requestBytesMax: number;
  readonly timers: Timers;
  readonly logger: Logger;
  /** See `BrokerPorts`. */
  readonly allocate?: ((sizeBytes: number) => Uint8Array) | undefined;
  /** See `BrokerPorts`. */
  readonly buffers?: Buffers | undefined;
  /** Shared by all sessions. Default: unlimited. */
  readonly memory?: SessionMemory;
  /** Shared by all sessions. Default: no quotas. */
  readonly quotas?: QuotaKeeper;
  readonly requests?: RequestMeter;
  /** Whether the node has stopped because of a bug. The connection is then closed instead of responding. */
  readonly isHalted?: () => boolean;
  /** Required if the connection uses SASL. */
  readonly authentication?: AuthenticationServices;
}

/** A request's position in the response order. */
interface Slot {
  /** The bytes that are still charged to the request pool. */
  requestBytes: number;
  readonly isFetch: boolean;
  /** Null until the response is ready; empty if there is no response. */
  chunks: readonly Uint8Array[] | null;
  /** If set, the connection closes with this reason after the response. */
  closeReason?: string | undefined;
  /** Called when the connection no longer references the chunks. */
  afterResponse?: () => void;
  mayTransfer?: ((chunk: Uint8Array) => boolean) | undefined;
  /** Whether a handler has the request. It keeps it until it responds, even if the connection closes. */
  isHeld?: boolean;
}

/**
 * One client connection: decodes requests, dispatches them and writes the responses.
 *
 * Invariants:
 * - Requests are dispatched in arrival order, and responses are written in the same order.
 * - In-flight requests and unwritten responses are bounded. Beyond the limits, and while the client does not read, no
 *   request is dispatched and the socket is paused. Frames from the last read stay queued.
 * - Buffered bytes are charged to the shared memory pools. Under memory pressure, socket reads and large fetches wait
 *   for admission; everything else continues.
 * - A request stays charged until its handler responds, even if the connection closes, because a client that gives up
 *   and retries would otherwise queue any number of them.
 * - Until the client has completed SASL authentication, it does not use those pools (see `UnauthenticatedMemory`).
 * - The worst effect of any input is that this connection is closed and the reason is logged.
 */
export class Session implements FramedSession {
  readonly #options: SessionOptions;
  readonly #frames: FrameReader;
  readonly #slots: Slot[] = [];
  /** Complete requests that have not been dispatched yet. */
  #waiting: ReceivedFrame[] = [];
  /** Number of those frames dispatched in the current pump. */
  #taken = 0;
  readonly #nodeMemory: SessionMemory;
  /** The pools that this session is counted in at present. */
  #memory: Pick<SessionMemory, "requests" | "responses">;
  /** Null once the client has authenticated, or if it does not have to. */
  #unauthenticated: (UnauthenticatedSession & { requestCount: number }) | null = null;
  readonly #sender: Sender;
  readonly #reader: ClientReader;
  readonly #lifecycle: ConnectionLifetime;
  readonly #throttle: ClientThrottle | null;
  /** Null if the connection does not use SASL. */
  readonly #authenticator: SaslAuthenticator | null;
  #receivedBytes = 0;
  #readBytes = 0;
  /** Bytes received of an incomplete request. */
  #partialBytes = 0;
  /** Bytes charged to the request pool: in-flight, queued and partial requests. */
  #heldBytes = 0;
  #inFlightBytes = 0;
  #reservedBytes = 0;
  #awaitsMemory = false;
  #flushScheduled = false;
  #paused = false;
  #closed = false;
  /** Set once the client's credential is revoked. Closes the connection if its last responses take too long. */
  #revocationTimer: TimerHandle | null = null;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#frames = new FrameReader(options.requestBytesMax, options.allocate, options.buffers);
    this.#nodeMemory = options.memory ?? new SessionMemory({ timers: options.timers });
    if (options.connection.sasl !== undefined) {
      this.#unauthenticated = { requestCount: 0, close: (reason) => this.#close(reason, true) };
    }
    this.#memory = this.#unauthenticated === null ? this.#nodeMemory : this.#nodeMemory.unauthenticated;
    this.#sender = this.#makeSender();
    this.#reader = new ClientReader({
      connection: options.connection,
      pool: this.#memory.responses,
      hasNextFetch: () => isFetch(this.#waiting[this.#taken]),
      resume: () => this.#pump(),
      close: (reason) => this.#close(reason, true),
    });
    this.#lifecycle = this.#createLifecycle();
    this.#throttle = options.quotas === undefined ? null : new ClientThrottle(options.quotas, () => this.#pump());
    this.#authenticator = authenticatorFor(options, {
      close: (reason) => this.#close(reason),
      revoke: (reason) => this.#revoke(reason),
    });
    this.#memory.requests.enter(this.#sender);
  }

  data(bytes: Uint8Array): void {
    checkBytes(bytes, "the data of a client");
    // A reused buffer would change records between their validation and their write, which stores them as corrupt.
    this.#consume(bytes, !this.#options.connection.zeroCopy);
  }

  transientData(bytes: Uint8Array): void {
    checkBytes(bytes, "the data of a client");
    this.#consume(bytes, true);
  }

  get framed(): FramedInput {
    const session = this;
    return {
      frameBytesMax: this.#options.requestBytesMax,
      unauthenticatedBytesMax: this.#authenticator?.requestBytesMax ?? Number.POSITIVE_INFINITY,
      get freeBytes() {
        return session.#nodeMemory.requests.freeBytes;
      },
      get hasQueuedProduce() {
        return session.#waiting.some(({ frame }) => isProduce(frame));
      },
      receive: (progress, frames) => this.#accept(progress, frames),
      accepted: () => {
        this.#reader.drained(true);
        this.#pump();
      },
      fail: (reason) => this.#close(reason),
    };
  }

  #consume(bytes: Uint8Array, isTransient: boolean): void {
    if (this.#closed) return;
    if (this.#authenticator !== null) this.#frames.unauthenticatedBytesMax = this.#authenticator.requestBytesMax;
    this.#frames.mayReserve = this.#memory.requests.mayReserve;
    const frames: ReceivedFrame[] = [];
    this.#guard(() => this.#frames.push(bytes, (frame, owner) => frames.push({ frame, owner }), isTransient));
    this.#accept({ receivedBytes: bytes.byteLength, readCount: 1, partialBytes: this.#frames.bufferedBytes }, frames);
  }

  #accept({ receivedBytes, readCount, partialBytes }: ReceivedProgress, frames: readonly ReceivedFrame[]): void {
    if (this.#closed) return;
    const { requests } = this.#memory;
    this.#receivedBytes += receivedBytes;
    this.#readBytes = receivedBytes;
    this.#partialBytes = partialBytes;
    this.#heldBytes += receivedBytes;
    requests.acquire(receivedBytes);
    const isIdle = this.#slots.length === 0 && this.#waiting.length === 0;
    for (const frame of frames) this.#waiting.push(frame);
    this.#setReserved(this.#frames.reservedBytes);
    if (this.#unauthenticated !== null) {
      this.#nodeMemory.unauthenticated.charge(this.#unauthenticated, receivedBytes, this.#reservedBytes, readCount);
    }
    if (isIdle && isFetch(this.#waiting[0])) this.#reader.onIdleFetch();
    if (!this.#closed) this.#awaitsMemory = requests.mustPause(this.#sender);
    this.#pump();
  }

  receiveBuffer(): Uint8Array | null {
    return this.#frames.receiveBuffer;
  }

  drained(): void {
    this.#reader.drained();
    this.#pump();
  }

  closed(): void {
    if (!this.#closed) this.#cleanUp();
  }

  /** Dispatches queued requests until a limit is reached. */
  #pump(): void {
    this.#guard(() => {
      while (this.#taken < this.#waiting.length && !this.#closed && !this.#full()) {
        this.#receive(this.#waiting[this.#taken++]!);
      }
    });
    this.#waiting = this.#waiting.slice(this.#taken);
    this.#taken = 0;
    this.#regulate();
  }

  #full(): boolean {
    return (
      this.#revocationTimer !== null ||
      this.#reader.isBusy ||
      this.#throttle?.isMuted === true ||
      this.#authenticator?.isBusy === true ||
      this.#reader.readyBytes >= RESPONSE_BYTES_READY_MAX ||
      this.#slots.length >= REQUESTS_IN_FLIGHT_MAX ||
      this.#inFlightBytes >= REQUEST_BYTES_IN_FLIGHT_MAX
    );
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      rethrowViolation(error);
      if (!(error instanceof FrameError || error instanceof ProtocolError)) this.#logBug(error);
      this.#close((error as Error).message);
    }
  }

  #receive({ frame, owner, summaries }: ReceivedFrame): void {
    if (this.#closed) return;
    if (this.#unauthenticated !== null && ++this.#unauthenticated.requestCount > UNAUTHENTICATED_REQUESTS_MAX) {
      throw new FrameError(`the client sent more than ${UNAUTHENTICATED_REQUESTS_MAX} requests without authenticating`);
    }
    if (this.#authenticator?.takes(frame)) return this.#authenticate(this.#authenticator, frame);
    const header = decodeRequest(frame);
    const handler = this.#options.handlers.get(header.apiKey);
    const slot: Slot = { requestBytes: frame.byteLength, isFetch: isFetchApi(header.apiKey), chunks: null };
    if (handler === undefined || !hasVersion(handler.api, header.apiVersion))
      return this.#receiveUnsupported(header, slot);
    this.#admit(slot);
    const { requests } = this.#options;
    let wokenMs: number | undefined;
    const context = this.#context(header);
    if (owner !== null) context.releaseRequest = () => owner.release();
    if (summaries !== undefined) context.summaryOf = summaryLookup(frame, summaries);
    if (slot.isFetch) {
      context.woken = () => {
        wokenMs = requests?.nowMs();
      };
      context.afterResponse = (callback, mayTransfer) => {
        slot.afterResponse = callback;
        slot.mayTransfer = mayTransfer;
      };
    }
    const usage = this.#throttle?.begin(handler.api, context, frame.byteLength) ?? null;
    const request = decodeRequestBody(handler.api, frame, header, ELEMENT_LIMITS.get(header.apiKey));
    // A decoded fetch has no view of its frame, which is large for many partitions. A denied one reaches no handler.
    if (header.apiKey === fetch.key) owner?.release();
    const beganMs = requests?.nowMs() ?? 0;
    let hasResponded = false;
    const respond: Respond<AnyApi> = (response) => {
      if (hasResponded) throw new Error(`the ${handler.api.name} handler responded twice`);
      hasResponded = true;
      const denial = slot.isFetch ? (this.#authenticator?.whyFetchDenied() ?? null) : null;
      if (denial !== null) this.#revoke(denial);
      this.#endHold(slot);
      if (this.#closed) return;
      const finalResponse = usage === null ? response : usage.onResponse(response);
      this.#respond(slot, finalResponse === null ? [] : this.#encode(handler.api, header, finalResponse));
      if (!this.#closed) requests?.responded(handler.api, header.apiVersion, beganMs, finalResponse, wokenMs);
    };
    slot.isHeld = true;
    try {
      handler.handle(request, usage?.context ?? context, respond);
    } catch (error) {
      this.#endHold(slot);
      throw error;
    }
    usage?.handled();
  }

  /** Called when a handler is done with its request. Ends the charge that {@link #cleanUp} has left for it, if any. */
  #endHold(slot: Slot): void {
    if (!slot.isHeld) return;
    slot.isHeld = false;
    if (!this.#closed) return;
    const { requests } = this.#memory;
    requests.inFlightBytes -= slot.requestBytes;
    requests.release(slot.requestBytes);
  }

  #authenticate(authenticator: SaslAuthenticator, frame: Uint8Array): void {
    const slot: Slot = { requestBytes: frame.byteLength, isFetch: false, chunks: null };
    this.#admit(slot);
    authenticator.take(frame, (chunks, closeReason) => {
      slot.closeReason ??= closeReason;
      if (this.#closed) return;
      this.#respond(slot, chunks);
      if (this.#unauthenticated !== null && authenticator.identity !== null)
        this.#onAuthenticated(this.#unauthenticated);
    });
  }

  /**
   * Dispatches no further request, and closes the connection after the responses in flight. An admin who changes their
   * own password thus learns the result, and a producer that reconnects repeats no write. A waiting fetch gets no
   * response, because that could have records from after the revocation.
   */
  #revoke(reason: string): void {
    if (this.#closed || this.#revocationTimer !== null) return;
    const fetchAt = this.#slots.findIndex(({ isFetch, chunks }) => isFetch && chunks === null);
    const last = this.#slots[(fetchAt < 0 ? this.#slots.length : fetchAt) - 1];
    if (last === undefined) return this.#close(reason);
    last.closeReason = reason;
    this.#revocationTimer = this.#options.timers.set(REVOKED_MS_MAX, () => this.#close(reason));
  }

  /** Moves the session, and the bytes it holds, to the memory pools of authenticated clients. */
  #onAuthenticated(unauthenticated: UnauthenticatedSession): void {
    this.#nodeMemory.unauthenticated.release(unauthenticated);
    this.#unauthenticated = null;
    this.#leaveRequestPool();
    this.#memory = this.#nodeMemory;
    const { requests, responses } = this.#memory;
    requests.enter(this.#sender);
    requests.inFlightBytes += this.#inFlightBytes;
    requests.acquire(this.#heldBytes);
    this.#setReserved(this.#frames.reservedBytes);
    this.#reader.moveTo(responses);
    this.#options.connection.authenticated?.();
  }

  #setReserved(bytes: number): void {
    this.#memory.requests.reservedBytes += bytes - this.#reservedBytes;
    this.#reservedBytes = bytes;
  }

  #leaveRequestPool(): void {
    this.#setReserved(0);
    const { requests } = this.#memory;
    requests.leave(this.#sender);
    requests.inFlightBytes -= this.#inFlightBytes;
    requests.release(this.#heldBytes);
  }

  /**
   * An unknown version of ApiVersions gets a response, so that the client can choose another. Anything else closes the
   * connection.
   */
  #receiveUnsupported(header: RequestHeader, slot: Slot): void {
    if (header.apiKey !== apiVersions.key) {
      throw new FrameError(
        foreignRequest(header.apiKey) ??
          `request with API key ${header.apiKey} in version ${header.apiVersion}, which is not supported`,
      );
    }
    this.#admit(slot);
    this.#respond(slot, this.#encode(apiVersions, { ...header, apiVersion: 0 }, unsupportedApiVersions()));
  }

  /** Must not throw, because the response callback may run in unrelated code. */
  #encode(api: AnyApi, header: RequestHeader, body: unknown): readonly Uint8Array[] {
    try {
      return encodeBoundedResponse(api, header, body);
    } catch (error) {
      this.#logBug(error);
      this.#close(`the response to ${api.name} cannot be encoded`);
      return [];
    }
  }

  #context(header: RequestHeader): RequestContext {
    const { listener, clientHost, isOwn = false, principal = ANONYMOUS } = this.#options.connection;
    const identity = this.#authenticator?.identity;
    return {
      apiVersion: header.apiVersion,
      clientId: header.clientId,
      principal: identity?.principal ?? principal,
      hasDelegationToken: identity?.hasDelegationToken === true,
      clientHost,
      listener,
      isOwn,
      connection: this.#lifecycle,
      responseMemory: this.#reader,
      close: (reason) => this.#close(reason),
    };
  }

  #admit(slot: Slot): void {
    this.#slots.push(slot);
    this.#inFlightBytes += slot.requestBytes;
    this.#memory.requests.inFlightBytes += slot.requestBytes;
  }

  #respond(slot: Slot, chunks: readonly Uint8Array[]): void {
    slot.chunks = chunks;
    let responseBytes = 0;
    for (const chunk of chunks) responseBytes += chunk.byteLength;
    this.#reader.ready(responseBytes);
    if (this.#slots[0] !== slot) {
      SIMULATION: globalThis.chronikSometimes?.("a response waits for an earlier one");
      // The earlier request may be a fetch that waits for minutes, during which this charge would block other clients.
      this.#releaseRequests(slot.requestBytes, 0);
      slot.requestBytes = 0;
      return;
    }
    if (this.#flushScheduled) return;
    // All responses that become ready in this event loop turn share one write.
    this.#flushScheduled = true;
    this.#options.timers.defer(() => this.#flush());
  }

  #flush(): void {
    this.#flushScheduled = false;
    if (this.#closed) return;
    if (this.#options.isHalted?.()) return this.#close("the node has stopped after a fatal error", true);
    const out: Uint8Array[] = [];
    const borrowers: Slot[] = [];
    let count = 0;
    let requestBytes = 0;
    let writtenBytes = 0;
    let closeReason: string | undefined;
    for (; count < this.#slots.length && closeReason === undefined; count++) {
      const slot = this.#slots[count]!;
      if (slot.chunks === null) break;
      for (const chunk of slot.chunks) {
        out.push(chunk);
        writtenBytes += chunk.byteLength;
      }
      requestBytes += slot.requestBytes;
      closeReason = slot.closeReason;
      if (slot.afterResponse !== undefined) borrowers.push(slot);
    }
    this.#slots.splice(0, count);
    this.#releaseRequests(requestBytes, count * LENGTH_BYTES);
    this.#reader.written(writtenBytes, out.length === 0 || this.#write(out, borrowers));
    if (closeReason !== undefined) return this.#close(closeReason);
    this.#pump();
  }

  #releaseRequests(requestBytes: number, lengthBytes: number): void {
    const { requests } = this.#memory;
    this.#inFlightBytes -= requestBytes;
    requests.inFlightBytes -= requestBytes;
    this.#heldBytes -= requestBytes + lengthBytes;
    requests.release(requestBytes + lengthBytes);
  }

  /** @param borrowers The responses whose chunks lie in reused memory. */
  #write(chunks: readonly Uint8Array[], borrowers: readonly Slot[]): boolean {
    const { connection } = this.#options;
    if (borrowers.length === 0) return connection.write(chunks);
    const onWritten = () => {
      for (const { afterResponse } of borrowers) afterResponse!();
    };
    return connection.write(chunks, onWritten, (chunk) => borrowers.some(({ mayTransfer }) => mayTransfer?.(chunk)));
  }

  #regulate(): void {
    if (this.#closed) return;
    const full = this.#awaitsMemory || this.#waiting.length > 0 || this.#full();
    if (full === this.#paused) return;
    this.#paused = full;
    if (full) {
      SIMULATION: globalThis.chronikSometimes?.("a session stops reading requests");
      this.#options.connection.pause();
    } else this.#options.connection.resume();
  }

  #close(reason: string, shouldAbort = false): void {
    if (this.#closed) return;
    this.#cleanUp();
    const { connection } = this.#options;
    if (shouldAbort && connection.abort !== undefined) connection.abort(reason);
    else connection.close(reason);
  }

  #cleanUp(): void {
    this.#closed = true;
    this.#revocationTimer?.cancel();
    this.#throttle?.end();
    for (const { isHeld, requestBytes } of this.#slots) {
      if (!isHeld) continue;
      this.#inFlightBytes -= requestBytes;
      this.#heldBytes -= requestBytes;
    }
    this.#slots.length = 0;
    this.#waiting = [];
    this.#reader.end();
    this.#leaveRequestPool();
    if (this.#unauthenticated !== null) this.#nodeMemory.unauthenticated.release(this.#unauthenticated);
    for (const ended of this.#lifecycle.atEnd) ended(this.#lifecycle);
    this.#authenticator?.end();
  }

  #createLifecycle(): ConnectionLifetime {
    const session = this;
    return {
      get isOver() {
        return session.#closed;
      },
      atEnd: new Set(),
      halfClose: () => this.#options.connection.halfClose?.(),
    };
  }

  #makeSender(): Sender {
    const session = this;
    const { connection } = this.#options;
    return {
      get partialBytes() {
        return session.#partialBytes;
      },
      get receivedBytes() {
        return session.#receivedBytes;
      },
      get readBytes() {
        return session.#readBytes;
      },
      get idleBytes() {
        // If the broker has paused the socket and the client is reading, the client is not the one stalling.
        return session.#paused && !session.#reader.isCongested ? 0 : session.#heldBytes - session.#inFlightBytes;
      },
      get movedBytes() {
        return session.#receivedBytes + (connection.takenBytes ?? 0);
      },
      proceed() {
        session.#awaitsMemory = false;
        session.#regulate();
      },
      evict() {
        const reason = `its unfinished request holds ${this.idleBytes} bytes that other clients wait for`;
        // An orderly close would keep the request's memory until the client responds or the linger time ends.
        session.#close(`${reason} (queued.max.request.bytes)`, true);
      },
    };
  }

  #logBug(error: unknown): void {
    const { stack, message } = error as Error;
    this.#options.logger.error("internal error while handling a request; the connection is closed", {
      message,
      stack,
    });
  }
}

/** A frame starts with the two-byte API key. */
function isFetch(waiting: ReceivedFrame | undefined): boolean {
  return waiting !== undefined && waiting.frame[0] === 0 && isFetchApi(waiting.frame[1]!);
}
