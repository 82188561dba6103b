import type { Socket } from "node:net";
import type { ClientConnection, ClientSession, Logger, SignIn } from "@chronik/broker";
import { receive } from "@chronik/transport-tcp";
import type { LogBudget } from "./log-budget.ts";

/** How long a client may take to read its last responses, and to hang up, once its connection is being closed. */
const LAST_WORDS_MS_MAX = 1000;

export interface TcpClientConnectionOptions {
  readonly socket: Socket;
  /** What is under `socket` where that encrypts. Default: nothing is. */
  readonly wire?: Socket;
  /** Default: nobody in particular. */
  readonly principal?: string | undefined;
  /** Default: clients need not sign in. */
  readonly signIn?: SignIn | undefined;
  /** Called when the client first completes SASL authentication. */
  readonly onAuthenticated?: (() => void) | undefined;
  readonly listener: string;
  readonly logger: Logger;
  readonly closures: LogBudget;
}

/**
 * One client's socket, as the broker sees it.
 *
 * Nobody writes again to bytes that the session has got: it may keep views.
 * Whatever goes wrong, here or in the session, ends this connection and nothing else.
 */
export class TcpClientConnection implements ClientConnection {
  readonly listener: string;
  readonly clientHost: string;
  readonly principal?: string;
  readonly signIn?: SignIn;
  readonly #socket: Socket;
  /** Bytes are counted here: what a client has taken has left the system, and not only the encryption. */
  readonly #wire: Socket;
  readonly #logger: Logger;
  readonly #closures: LogBudget;
  readonly #onAuthenticated: (() => void) | undefined;
  #closing = false;
  #isPaused = false;
  #isSuspended = false;
  #isDeaf = false;
  #bytesMoved = 0;
  #lastMovedMs = 0;

  constructor(options: TcpClientConnectionOptions) {
    const { socket, wire = socket, listener, principal, signIn, logger, closures } = options;
    if (principal !== undefined) this.principal = principal;
    if (signIn !== undefined) this.signIn = signIn;
    this.#socket = socket;
    this.#wire = wire;
    this.listener = listener;
    this.clientHost = `/${(wire.remoteAddress ?? "unknown").replace(/^::ffff:/, "")}`;
    this.#logger = logger;
    this.#closures = closures;
    this.#onAuthenticated = options.onAuthenticated;
  }

  /** Begins to hand events to the session; `onClosed` is called once, after it. */
  attach(session: ClientSession, options: { nowMs: number; onClosed: () => void }): void {
    this.#lastMovedMs = options.nowMs;
    const socket = this.#socket;
    receive(socket, {
      data: (bytes) => this.#contained(() => this.#closing || this.#isDeaf || session.data(bytes)),
      receiveBuffer: () => session.receiveBuffer?.() ?? null,
    });
    socket.on("drain", () => this.#contained(() => this.#closing || session.drained()));
    socket.on("error", (error) => this.#logger.debug("client connection failed", { client: this.clientHost, error }));
    socket.once("close", () => {
      this.#contained(() => session.closed());
      this.#closing = true;
      options.onClosed();
    });
    socket.resume();
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#closing || chunks.length === 0) return true;
    // One system call for all of them.
    this.#socket.cork();
    for (const chunk of chunks) this.#socket.write(chunk);
    this.#socket.uncork();
    // What the system has taken at once is gone. Where more is left than this, `drain` follows.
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

  /** By a reset: otherwise the system would go on to keep what the client does not read. */
  abort(reason: string): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#logClosure(reason);
    this.#wire.resetAndDestroy();
    this.#socket.destroy();
  }

  /** Takes no more requests; those that it has taken are answered still. */
  stopReading(): void {
    this.#isDeaf = true;
  }

  /** Ends the connection behind the last response. */
  end(): void {
    if (this.#closing) return;
    this.#closing = true;
    // What the client still sends is read and dropped: a socket that is closed over unread bytes sends a reset, which
    // takes away the responses that the client has not read yet (RFC 1122, section 4.2.2.13).
    this.#socket.end();
    this.#socket.resume();
    setTimeout(() => this.#socket.destroy(), LAST_WORDS_MS_MAX).unref();
  }

  /** Ends the connection at once, without a word. */
  destroy(): void {
    this.#closing = true;
    this.#socket.destroy();
  }

  /** For how long not a byte has moved in either direction. Bytes that wait for a client that does not read have not moved. */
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

/** What has gone to the client. The handle counts with every part of a write, Node's streams only when all of it has gone. */
function takenFrom(socket: Socket): number {
  const { _handle: handle } = socket as { _handle?: { bytesWritten?: number; writeQueueSize?: number } | null };
  if (handle?.bytesWritten === undefined || handle.writeQueueSize === undefined)
    return socket.bytesWritten - socket.writableLength;
  return handle.bytesWritten - handle.writeQueueSize;
}
