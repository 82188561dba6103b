/**
 * The client side of a connection that carries a sequence of peer requests. If the other side is an older version that
 * handles only one, the connection closes after the first response.
 */
import { TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import { addressOf, FrameSocket } from "./frame-socket.ts";
import {
  decodeRefusal,
  decodeResponse,
  encodeNextRequest,
  encodeRequest,
  FIRST_REQUEST_BYTES_MAX,
  RESPONSE_BYTES_MAX,
} from "./handshake.ts";
import type { Context } from "./options.ts";
import type { PeerAddress } from "./peer-address.ts";
import { REFUSAL_TEXTS } from "./refusal.ts";

/** Idle timeout of a kept-alive connection, in ping intervals: 30 seconds by default. */
const IDLE_TICKS_MAX = 60;
/**
 * Age after which a connection closes with its next response, in ping intervals: 30 seconds by default. After a
 * restart, a node's name can briefly resolve to an address that another node has taken over. A request does not name
 * its receiver, so that node responds. Without this limit, frequent requests would keep the connection to it forever.
 */
const AGE_TICKS_MAX = 60;

export interface PeerRequest {
  readonly bytes: Uint8Array;
  readonly timeoutMs: number;
  /** Called once, never synchronously. */
  readonly done: (result: Uint8Array | TransportError) => void;
}

export interface RequestConnectionOptions {
  readonly address: PeerAddress;
  /** Whether to keep the connection open for further requests. */
  readonly keepAlive: boolean;
  /** The connection is free for the next request. Called before `done` of the previous one. */
  readonly onFree: () => void;
  readonly onClosed: () => void;
}

export class RequestConnection {
  readonly #context: Context;
  readonly #options: RequestConnectionOptions;
  readonly #frames: FrameSocket;
  #request: PeerRequest | null = null;
  #isFirst = true;
  #idleTicks = 0;
  #ageTicks = 0;
  #cancelTimer: () => void = () => {};

  /** Opens the connection. */
  constructor(context: Context, options: RequestConnectionOptions) {
    this.#context = context;
    this.#options = options;
    this.#frames = new FrameSocket(context.tcp.connect(options.address), {
      isConnected: false,
      sockets: context.sockets,
      frameBytesMax: RESPONSE_BYTES_MAX,
      silentTicksMax: context.silentTicksMax,
      onFrame: (type, header, payload) => this.#received(type, header, payload),
      onDialling: () => this.#startTimer(),
      onClosed: (error) => this.#closed(error),
    });
  }

  /** Sends a request. No other request may be in flight. */
  ask(request: PeerRequest): void {
    this.#request = request;
    this.#idleTicks = 0;
    if (!this.#frames.isLookingUp) this.#startTimer();
    this.#frames.queue(this.#isFirst ? this.#firstFrames(request.bytes) : [encodeNextRequest(request.bytes)]);
    this.#isFirst = false;
  }

  /** Must be called once per ping interval on a kept-alive connection. */
  tick(): void {
    if (this.#frames.isLookingUp) return;
    this.#ageTicks++;
    if (this.#request === null && ++this.#idleTicks > IDLE_TICKS_MAX)
      this.destroy(new TransportError("closed", "idle"));
    else this.#frames.tick();
  }

  destroy(error: TransportError): void {
    this.#frames.destroy(error);
  }

  #firstFrames(request: Uint8Array) {
    const { clusterId } = this.#context.identity;
    const { keepAlive: moreFollow } = this.#options;
    // If more follow, the receiver does not treat an empty first frame as a request.
    if (!moreFollow || (request.byteLength > 0 && request.byteLength <= FIRST_REQUEST_BYTES_MAX)) {
      return [encodeRequest(clusterId, request, { moreFollow })];
    }
    return [encodeRequest(clusterId, new Uint8Array(0), { moreFollow }), encodeNextRequest(request)];
  }

  /** Starts the request timeout, which excludes name resolution. */
  #startTimer(): void {
    if (this.#request === null) return;
    const { timeoutMs } = this.#request;
    this.#cancelTimer = this.#context.timers.set(() => {
      const code = this.#frames.isConnected ? "handshakeTimeout" : "connectFailed";
      this.destroy(new TransportError(code, `no response within ${timeoutMs} ms`));
    }, timeoutMs);
  }

  #received(type: number, header: Uint8Array, payload: Uint8Array): void {
    const request = this.#request;
    if (type !== FRAME_TYPE.response || request === null) return this.destroy(errorOfFrame(type, header));
    // Copy, because the frame is a view of the receive buffer.
    const response = new Uint8Array(payload);
    this.#request = null;
    this.#cancelTimer();
    const isReusable = this.#options.keepAlive && this.#ageTicks <= AGE_TICKS_MAX;
    if (isReusable && acceptsMoreRequests(header)) this.#options.onFree();
    else this.destroy(new TransportError("closed", "request completed"));
    request.done(response);
  }

  #closed(error: TransportError): void {
    this.#cancelTimer();
    this.#options.onClosed();
    const request = this.#request;
    this.#request = null;
    request?.done(requestFailed(this.#options.address, error));
  }
}

/** A response with an unreadable header is still valid, but ends the connection. */
function acceptsMoreRequests(header: Uint8Array): boolean {
  try {
    return decodeResponse(header);
  } catch {
    return false;
  }
}

function errorOfFrame(type: number, header: Uint8Array): TransportError {
  if (type !== FRAME_TYPE.refusal) return new TransportError("protocolViolation", `frame of type ${type}`);
  try {
    const refusal = decodeRefusal(header);
    return new TransportError("refused", REFUSAL_TEXTS[refusal], { refusal });
  } catch (error) {
    return error as TransportError;
  }
}

function requestFailed({ host, port }: PeerAddress, error: TransportError): TransportError {
  const { code, message, refusal } = error;
  const details = refusal === undefined ? { cause: error } : { cause: error, refusal };
  return new TransportError(code, `no response from ${addressOf(host, port)} (${message})`, details);
}
