import {
  type AnyApi,
  apiVersions,
  decodeRequest,
  decodeRequestBody,
  fetch as fetchApi,
  ProtocolError,
  type RequestHeader,
  unsupportedApiVersions,
} from "@chronik/kafka-protocol";
import type { Handler } from "../handlers/handler.ts";
import type { RequestMeter } from "../metrics/request-meter.ts";
import type { ClientConnection, ClientSession, ConnectionLife, Logger, RequestContext, Timers } from "../ports.ts";
import { ClientReader } from "./client-reader.ts";
import { encodeAnswer } from "./encode-answer.ts";
import { foreignRequest } from "./foreign-protocol.ts";
import { FrameError, FrameReader, LENGTH_BYTES } from "./frame-reader.ts";
import { hasVersion } from "./has-version.ts";
import { ClientThrottle } from "./quotas/client-throttle.ts";
import type { QuotaKeeper } from "./quotas/quota-keeper.ts";
import type { Sender } from "./request-room.ts";
import { SessionMemory } from "./session-memory.ts";
import { type ClientSignIn, type SignInTools, signInOf } from "./sign-in.ts";
import { UNAUTHENTICATED_REQUESTS_MAX, type UnauthenticatedSession } from "./unauthenticated-memory.ts";

/** Requests of one connection that may be under way before no more are read from it. */
const REQUESTS_IN_FLIGHT_MAX = 256;
/**
 * Bytes of requests of one connection that may be under way before no more are read from it: one group of the journal. More would only wait, for so long that
 * it takes a collection of the whole heap to free them.
 */
const REQUEST_BYTES_IN_FLIGHT_MAX = 8 * 1024 * 1024;
/** Bytes of responses of one connection that may be ready and not written before no more requests are taken. */
const RESPONSE_BYTES_READY_MAX = 1024 * 1024;

/** Who has neither signed in nor shown a certificate. */
const ANONYMOUS = "User:ANONYMOUS";

export interface SessionOptions {
  readonly connection: ClientConnection;
  readonly handlers: ReadonlyMap<number, Handler>;
  readonly requestBytesMax: number;
  readonly timers: Timers;
  readonly logger: Logger;
  /** See `BrokerPorts`. */
  readonly allocate?: ((sizeBytes: number) => Uint8Array) | undefined;
  /** Shared with the other sessions. Default: as much as it takes. */
  readonly memory?: SessionMemory;
  /** Shared with the other sessions. Default: there are no quotas. */
  readonly quotas?: QuotaKeeper;
  readonly requests?: RequestMeter;
  /** Must be there where clients of the connection sign in. */
  readonly signIn?: SignInTools;
}

/** The place of one request in the order of responses. */
interface Slot {
  readonly requestBytes: number;
  /** Null until there is a response; empty where there will be none. */
  chunks: readonly Uint8Array[] | null;
  /** Why the connection ends behind it. */
  lastWords?: string | undefined;
}

/**
 * One client connection: requests in, responses out.
 *
 * Invariants:
 * - Requests are handed to their handlers in the order in which they came; responses leave in that order too, whatever order
 *   they are ready in.
 * - What is under way is bounded in number and in bytes, of requests and of responses; beyond that, and while the client does
 *   not take its responses, no request is taken and the connection is not read. What one read brought waits here, whole.
 * - What it holds is counted in the memory that all connections share. Where that is short it is read from, and gets many records at once,
 *   only when it is its turn; all else goes on.
 * - Until its client has completed SASL authentication, it uses none of that memory (see `UnauthenticatedMemory`).
 * - Whatever bytes come in, the worst that happens is that this connection is closed, with the reason in the log.
 */
export class Session implements ClientSession {
  readonly #options: SessionOptions;
  readonly #frames: FrameReader;
  readonly #slots: Slot[] = [];
  /** Cut from the stream, and not handed on yet. */
  #waiting: Uint8Array[] = [];
  /** So many of them are handed on by now. */
  #taken = 0;
  readonly #nodeMemory: SessionMemory;
  /** The pools that this session is counted in at present. */
  #memory: Pick<SessionMemory, "requests" | "responses">;
  /** Null once the client has authenticated, or if it does not have to. */
  #unauthenticated: (UnauthenticatedSession & { requestCount: number }) | null = null;
  readonly #sender: Sender;
  readonly #reader: ClientReader;
  readonly #life: ConnectionLife;
  readonly #throttle: ClientThrottle | null;
  /** Null where the client need not sign in. */
  readonly #signIn: ClientSignIn | null;
  #receivedBytes = 0;
  /** Received and not given back: requests that are under way, wait here, or are not whole. */
  #heldBytes = 0;
  #inFlightBytes = 0;
  #awaitsMemory = false;
  #flushScheduled = false;
  #paused = false;
  #closed = false;

  constructor(options: SessionOptions) {
    this.#options = options;
    this.#frames = new FrameReader(options.requestBytesMax, options.allocate);
    this.#nodeMemory = options.memory ?? new SessionMemory({ timers: options.timers });
    if (options.connection.signIn !== undefined) {
      this.#unauthenticated = { requestCount: 0, close: (reason) => this.#close(reason, true) };
    }
    this.#memory = this.#unauthenticated === null ? this.#nodeMemory : this.#nodeMemory.unauthenticated;
    this.#sender = this.#makeSender();
    this.#reader = new ClientReader({
      connection: options.connection,
      room: this.#memory.responses,
      hasNextFetch: () => isFetch(this.#waiting[this.#taken]),
      goOn: () => this.#pump(),
      close: (reason) => this.#close(reason, true),
    });
    this.#life = this.#makeLife();
    this.#throttle = options.quotas === undefined ? null : new ClientThrottle(options.quotas, () => this.#pump());
    this.#signIn = signInOf(options, (reason) => this.#close(reason));
    this.#memory.requests.enter(this.#sender);
  }

  data(bytes: Uint8Array): void {
    if (this.#closed) return;
    const { requests } = this.#memory;
    this.#receivedBytes += bytes.byteLength;
    this.#heldBytes += bytes.byteLength;
    requests.take(bytes.byteLength);
    if (this.#signIn !== null) this.#frames.strangerBytesMax = this.#signIn.requestBytesMax;
    const isIdle = this.#slots.length === 0 && this.#waiting.length === 0;
    this.#guard(() => this.#frames.push(bytes, (frame) => this.#waiting.push(frame)));
    if (this.#unauthenticated !== null && !this.#closed) {
      const reservedBytes = this.#frames.receiveBuffer?.byteLength ?? 0;
      this.#nodeMemory.unauthenticated.charge(this.#unauthenticated, bytes.byteLength, reservedBytes);
    }
    if (isIdle && isFetch(this.#waiting[0])) this.#reader.asksAgain();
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
    if (!this.#closed) this.#forget();
  }

  /** Takes requests as long as there is room for what they bring. */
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
      this.#reader.isBusy ||
      this.#throttle?.isMuted === true ||
      this.#signIn?.isBusy === true ||
      this.#reader.readyBytes >= RESPONSE_BYTES_READY_MAX ||
      this.#slots.length >= REQUESTS_IN_FLIGHT_MAX ||
      this.#inFlightBytes >= REQUEST_BYTES_IN_FLIGHT_MAX
    );
  }

  #guard(work: () => void): void {
    try {
      work();
    } catch (error) {
      if (!(error instanceof FrameError || error instanceof ProtocolError)) this.#logBug(error);
      this.#close((error as Error).message);
    }
  }

  #receive(frame: Uint8Array): void {
    if (this.#closed) return;
    if (this.#unauthenticated !== null && ++this.#unauthenticated.requestCount > UNAUTHENTICATED_REQUESTS_MAX) {
      throw new FrameError(`the client sent more than ${UNAUTHENTICATED_REQUESTS_MAX} requests without authenticating`);
    }
    if (this.#signIn?.takes(frame)) return this.#takeSignIn(this.#signIn, frame);
    const header = decodeRequest(frame);
    const handler = this.#options.handlers.get(header.apiKey);
    const slot: Slot = { requestBytes: frame.byteLength, chunks: null };
    if (handler === undefined || !hasVersion(handler.api, header.apiVersion))
      return this.#receiveUnsupported(header, slot);
    this.#admit(slot);
    const { requests } = this.#options;
    let wokenMs: number | undefined;
    const context = this.#context(header);
    if (handler.api === fetchApi && requests !== undefined) {
      context.woken = () => {
        wokenMs = requests.nowMs();
      };
    }
    const usage = this.#throttle?.begin(handler.api, context, frame.byteLength) ?? null;
    const request = decodeRequestBody(handler.api, frame, header);
    const beganMs = requests?.nowMs() ?? 0;
    let answered = false;
    handler.handle(request, usage?.context ?? context, (response) => {
      if (answered) throw new Error(`${handler.api.name} was answered twice`);
      answered = true;
      if (this.#closed) return;
      const answer = usage === null ? response : usage.answered(response);
      this.#answer(slot, answer === null ? [] : this.#encode(handler.api, header, answer));
      if (!this.#closed) requests?.answered(handler.api, header.apiVersion, beganMs, answer, wokenMs);
    });
    usage?.handled();
  }

  #takeSignIn(signIn: ClientSignIn, frame: Uint8Array): void {
    const slot: Slot = { requestBytes: frame.byteLength, chunks: null };
    this.#admit(slot);
    signIn.take(frame, (chunks, lastWords) => {
      slot.lastWords = lastWords;
      if (this.#closed) return;
      this.#answer(slot, chunks);
      if (this.#unauthenticated !== null && signIn.identity !== null) this.#onAuthenticated(this.#unauthenticated);
    });
  }

  /** Moves the session, and the bytes it holds, to the memory pools of authenticated clients. */
  #onAuthenticated(unauthenticated: UnauthenticatedSession): void {
    this.#nodeMemory.unauthenticated.release(unauthenticated);
    this.#unauthenticated = null;
    this.#leaveRequestPool();
    this.#memory = this.#nodeMemory;
    const { requests, responses } = this.#memory;
    requests.enter(this.#sender);
    requests.underWayBytes += this.#inFlightBytes;
    requests.take(this.#heldBytes);
    this.#reader.moveTo(responses);
    this.#options.connection.authenticated?.();
  }

  #leaveRequestPool(): void {
    const { requests } = this.#memory;
    requests.leave(this.#sender);
    requests.underWayBytes -= this.#inFlightBytes;
    requests.give(this.#heldBytes);
  }

  /** An unknown version of ApiVersions is answered so that the client can choose another; all else ends the connection. */
  #receiveUnsupported(header: RequestHeader, slot: Slot): void {
    if (header.apiKey !== apiVersions.key) {
      throw new FrameError(
        foreignRequest(header.apiKey) ??
          `request with API key ${header.apiKey} in version ${header.apiVersion}, which is not supported`,
      );
    }
    this.#admit(slot);
    this.#answer(slot, this.#encode(apiVersions, { ...header, apiVersion: 0 }, unsupportedApiVersions()));
  }

  /** A response may come from anyone's turn: what is wrong with it must not be thrown there. */
  #encode(api: AnyApi, header: RequestHeader, body: unknown): readonly Uint8Array[] {
    try {
      return encodeAnswer(api, header, body);
    } catch (error) {
      this.#logBug(error);
      this.#close(`the response to ${api.name} cannot be encoded`);
      return [];
    }
  }

  #context(header: RequestHeader): RequestContext {
    const { listener, clientHost, isOwn = false, principal = ANONYMOUS } = this.#options.connection;
    const identity = this.#signIn?.identity;
    return {
      apiVersion: header.apiVersion,
      clientId: header.clientId,
      principal: identity?.principal ?? principal,
      hasDelegationToken: identity?.hasDelegationToken === true,
      clientHost,
      listener,
      isOwn,
      connection: this.#life,
      room: this.#reader,
      close: (reason) => this.#close(reason),
    };
  }

  #admit(slot: Slot): void {
    this.#slots.push(slot);
    this.#inFlightBytes += slot.requestBytes;
    this.#memory.requests.underWayBytes += slot.requestBytes;
  }

  #answer(slot: Slot, chunks: readonly Uint8Array[]): void {
    slot.chunks = chunks;
    let responseBytes = 0;
    for (const chunk of chunks) responseBytes += chunk.byteLength;
    this.#reader.ready(responseBytes);
    if (this.#slots[0] !== slot) {
      SIMULATION: globalThis.chronikSometimes?.("a response waits for an earlier one");
      return;
    }
    if (this.#flushScheduled) return;
    // All that becomes ready in this turn goes out as one write.
    this.#flushScheduled = true;
    this.#options.timers.defer(() => this.#flush());
  }

  #flush(): void {
    this.#flushScheduled = false;
    if (this.#closed) return;
    const { requests } = this.#memory;
    const out: Uint8Array[] = [];
    let count = 0;
    let requestBytes = 0;
    let writtenBytes = 0;
    let lastWords: string | undefined;
    for (; count < this.#slots.length; count++) {
      const slot = this.#slots[count]!;
      if (slot.chunks === null) break;
      for (const chunk of slot.chunks) {
        out.push(chunk);
        writtenBytes += chunk.byteLength;
      }
      requestBytes += slot.requestBytes;
      lastWords ??= slot.lastWords;
    }
    this.#slots.splice(0, count);
    this.#inFlightBytes -= requestBytes;
    requests.underWayBytes -= requestBytes;
    const doneBytes = requestBytes + count * LENGTH_BYTES;
    this.#heldBytes -= doneBytes;
    requests.give(doneBytes);
    this.#reader.written(writtenBytes, out.length === 0 || this.#options.connection.write(out));
    if (lastWords !== undefined) return this.#close(lastWords);
    this.#pump();
  }

  #regulate(): void {
    if (this.#closed) return;
    const full = this.#awaitsMemory || this.#waiting.length > 0 || this.#full();
    if (full === this.#paused) return;
    this.#paused = full;
    if (full) {
      SIMULATION: globalThis.chronikSometimes?.("a session takes no more requests for a while");
      this.#options.connection.pause();
    } else this.#options.connection.resume();
  }

  #close(reason: string, isDeaf = false): void {
    if (this.#closed) return;
    this.#forget();
    const { connection } = this.#options;
    if (isDeaf && connection.abort !== undefined) connection.abort(reason);
    else connection.close(reason);
  }

  #forget(): void {
    this.#closed = true;
    this.#throttle?.end();
    this.#slots.length = 0;
    this.#waiting = [];
    this.#reader.end();
    this.#leaveRequestPool();
    if (this.#unauthenticated !== null) this.#nodeMemory.unauthenticated.release(this.#unauthenticated);
    for (const ended of this.#life.atEnd) ended(this.#life);
    this.#signIn?.end();
  }

  #makeLife(): ConnectionLife {
    const session = this;
    return {
      get isOver() {
        return session.#closed;
      },
      atEnd: new Set(),
    };
  }

  #makeSender(): Sender {
    const session = this;
    const { connection } = this.#options;
    return {
      get partialBytes() {
        return session.#frames.bufferedBytes;
      },
      get idleBytes() {
        // Where its own requests are under way, it is not read from.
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
        session.#close(
          `its unfinished request holds ${this.idleBytes} bytes that other clients wait for (queued.max.request.bytes)`,
        );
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

/** A frame begins with the API's key, in two bytes. */
function isFetch(frame: Uint8Array | undefined): boolean {
  return frame !== undefined && frame[1] === fetchApi.key && frame[0] === 0;
}
