import type { Socket } from "node:net";
import type { LimitedLog } from "../metadata/index.ts";
import type { ClientConnection, ClientSession, Logger, SaslProvider } from "../ports.ts";

/** How long a client has to read its last responses and disconnect after the broker starts closing the connection. */
const LINGER_MS_MAX = 1000;

export interface SocketConnectionOptions {
  readonly socket: Socket;
  /** The TCP socket beneath `socket` if that is a TLS socket. Default: `socket`. */
  readonly wire?: Socket;
  /** Default: anonymous. */
  readonly principal?: string | undefined;
  /** Default: no SASL authentication. */
  readonly sasl?: SaslProvider | undefined;
  /** Called when the client first completes SASL authentication. */
  readonly onAuthenticated?: (() => void) | undefined;
  readonly listener: string;
  readonly logger: Logger;
  /** Logs the connections that the broker closes. */
  readonly closures: Pick<LimitedLog, "warn">;
}

export interface AttachOptions {
  /** The start of the first idle period. */
  readonly nowMs: number;
  /** Reads the socket, if possible into the session's buffer. Default: `data` events, each with a new buffer. */
  readonly receive?: (
    socket: Socket,
    receiver: Required<Pick<ClientSession, "data" | "transientData" | "receiveBuffer">>,
  ) => void;
}

/**
 * Adapts a client socket to the broker's `ClientConnection` port.
 *
 * Bytes passed to the session's `data` are never overwritten, so it may keep views of them. Any error here or in the
 * session closes only this connection.
 */
export class SocketConnection implements ClientConnection {
  readonly listener: string;
  readonly clientHost: string;
  readonly principal?: string;
  readonly sasl?: SaslProvider;
  readonly zeroCopy = true;
  readonly #socket: Socket;
  /** Bytes are counted on the TCP socket, so that data buffered in the TLS layer does not count as sent. */
  readonly #wire: Socket;
  readonly #logger: Logger;
  readonly #closures: Pick<LimitedLog, "warn">;
  readonly #onAuthenticated: (() => void) | undefined;
  #closing = false;
  #isPaused = false;
  #isSuspended = false;
  #isReadingStopped = false;
  #bytesMoved = 0;
  #lastMovedMs = 0;

  constructor(options: SocketConnectionOptions) {
    const { socket, wire = socket, listener, principal, sasl, logger, closures } = options;
    if (principal !== undefined) this.principal = principal;
    if (sasl !== undefined) this.sasl = sasl;
    this.#socket = socket;
    this.#wire = wire;
    this.listener = listener;
    this.clientHost = clientHostOf(wire);
    this.#logger = logger;
    this.#closures = closures;
    this.#onAuthenticated = options.onAuthenticated;
  }

  /** Starts delivering events to the session. */
  attach(session: ClientSession, options: AttachOptions): void {
    const { nowMs, receive = (socket, { data }) => socket.on("data", data) } = options;
    this.#lastMovedMs = nowMs;
    const socket = this.#socket;
    const deliver = (action: () => void) => this.#contained(() => this.#closing || this.#isReadingStopped || action());
    receive(socket, {
      data: (bytes) => deliver(() => session.data(bytes)),
      transientData: (bytes) =>
        deliver(() => (session.transientData ? session.transientData(bytes) : session.data(new Uint8Array(bytes)))),
      receiveBuffer: () => session.receiveBuffer?.() ?? null,
    });
    socket.on("drain", () => this.#contained(() => this.#closing || session.drained()));
    socket.on("error", (error) => this.#logger.debug("client connection failed", { client: this.clientHost, error }));
    socket.once("close", () => {
      this.#contained(() => session.closed());
      this.#closing = true;
    });
    socket.resume();
  }

  write(chunks: readonly Uint8Array[], onWritten?: () => void): boolean {
    if (this.#closing || this.#socket.writableEnded || chunks.length === 0) return true;
    const socket = this.#socket;
    // Node.js also calls back without an error for a write that it gave up because the socket was destroyed.
    const done = onWritten && ((error?: Error | null) => error || socket.destroyed || onWritten());
    // One system call for all of them.
    socket.cork();
    for (let at = 0; at < chunks.length; at++) socket.write(chunks[at]!, at === chunks.length - 1 ? done : undefined);
    socket.uncork();
    // Bytes that the kernel accepted immediately do not count. Above the high-water mark, a `drain` event follows.
    return this.#socket.writableLength < this.#socket.writableHighWaterMark;
  }

  get takenBytes(): number {
    return takenFrom(this.#wire);
  }

  authenticated(): void {
    this.#onAuthenticated?.();
  }

  /** Stops or continues reading, independently of the session's flow control, while the client waits for a slot. */
  setSuspended(isSuspended: boolean): void {
    this.#isSuspended = isSuspended;
    if (this.#closing) return;
    if (isSuspended) this.#socket.pause();
    else if (!this.#isPaused) this.#socket.resume();
  }

  pause(): void {
    this.#isPaused = true;
    if (!this.#closing) this.#socket.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (!this.#isSuspended) this.#socket.resume();
  }

  close(reason: string): void {
    if (this.#closing) return;
    this.#logClosure(reason);
    this.end();
  }

  /** Closes with a TCP reset. Otherwise the kernel would keep buffering data that the client does not read. */
  abort(reason: string): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#logClosure(reason);
    this.#wire.resetAndDestroy();
    this.#socket.destroy();
  }

  halfClose(): void {
    this.#socket.end();
  }

  /** Ignores further requests. Requests already received still get responses. */
  stopReading(): void {
    this.#isReadingStopped = true;
  }

  /** Closes the connection after the last response. */
  end(): void {
    if (this.#closing) return;
    this.#closing = true;
    // Keep reading and discarding input. Closing a socket with unread bytes sends a reset, which discards responses
    // that the client has not read yet (RFC 1122, section 4.2.2.13).
    this.#socket.end();
    this.#socket.resume();
    setTimeout(() => this.#socket.destroy(), LINGER_MS_MAX).unref();
  }

  /** Closes the connection immediately without logging. */
  destroy(): void {
    this.#closing = true;
    this.#socket.destroy();
  }

  /**
   * Returns the time since a byte last moved in either direction. Bytes queued for a client that is not reading do not
   * count.
   */
  idleMs(nowMs: number): number {
    const moved = this.#wire.bytesRead + this.takenBytes;
    if (moved !== this.#bytesMoved) {
      this.#bytesMoved = moved;
      this.#lastMovedMs = nowMs;
    }
    return nowMs - this.#lastMovedMs;
  }

  #logClosure(reason: string): void {
    this.#closures.warn("client connection closed", { client: this.clientHost, listener: this.listener, reason });
  }

  #contained(action: () => unknown): void {
    try {
      action();
    } catch (error) {
      this.#logger.error("a session failed; its connection is closed", { client: this.clientHost, error });
      this.destroy();
    }
  }
}

/** Returns `ClientConnection.clientHost` for a socket. */
export function clientHostOf({ remoteAddress = "unknown" }: Socket): string {
  return `/${remoteAddress.replace(/^::ffff:/, "")}`;
}

/**
 * Returns the bytes sent to the client. The handle counts partial writes, whereas Node.js streams count only complete
 * ones.
 */
function takenFrom(socket: Socket): number {
  const { _handle: handle } = socket as { _handle?: { bytesWritten?: number; writeQueueSize?: number } | null };
  if (handle?.bytesWritten === undefined || handle.writeQueueSize === undefined)
    return socket.bytesWritten - socket.writableLength;
  return handle.bytesWritten - handle.writeQueueSize;
}
