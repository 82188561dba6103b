import type { ClientSession, SaslProvider } from "@chronik/broker";
import type { FramedInput, FramedSession, ReceivedFrame } from "@chronik/broker/internal";
import type { ServedConnection, ServeOptions, SocketContext } from "./client-socket.ts";
import type { ConnectionCommand, SentFrame, Status } from "./messages.ts";
import type { ThreadLink } from "./thread-link.ts";

/** As the high-water mark of a socket. Up to this size, a write is assumed to fit into the kernel's buffer. */
const UNFLUSHED_BYTES_MAX = 64 * 1024;

export interface ThreadConnectionOptions extends Omit<ServeOptions, "accept"> {
  readonly id: number;
  readonly link: ThreadLink;
  readonly context: SocketContext;
  readonly clientHost: string;
  readonly principal: string | undefined;
}

/** The event loop's end of a connection whose socket is on a network thread. It behaves like a `SocketConnection`. */
export class ThreadConnection implements ServedConnection {
  readonly listener: string;
  readonly clientHost: string;
  readonly principal?: string;
  readonly sasl?: SaslProvider;
  /** As of the thread's last report. */
  takenBytes = 0;
  readonly #options: ThreadConnectionOptions;
  #session!: ClientSession;
  #input!: FramedInput;
  #writtenBytes = 0;
  #flushedBytes = 0;
  #isCongested = false;
  #isPaused = false;
  #isSuspended = false;
  #isThreadPaused = false;
  #isReadingStopped = false;
  #isClosing = false;
  #hasEnded = false;
  #hasMoved = false;
  #lastMovedMs: number;

  constructor(options: ThreadConnectionOptions) {
    const { context, principal, sasl } = options;
    this.#options = options;
    this.listener = context.listener;
    this.clientHost = options.clientHost;
    if (principal !== undefined) this.principal = principal;
    if (sasl !== undefined) this.sasl = sasl;
    this.#lastMovedMs = context.clock.monotonicMs();
  }

  /** Lets the thread read the socket. */
  attach(session: ClientSession): void {
    const { id, link } = this.#options;
    this.#session = session;
    this.#input = (session as FramedSession).framed;
    const { frameBytesMax, unauthenticatedBytesMax } = this.#input;
    link.outbox.send({ kind: "serve", id, frameBytesMax, unauthenticatedBytesMax });
  }

  onStatus(status: Status): void {
    if (this.#isClosing) return;
    const { receivedBytes, frames, flushedBytes, hasDrained, takenBytes } = status;
    this.#hasMoved ||= receivedBytes > 0 || takenBytes !== this.takenBytes;
    this.takenBytes = takenBytes;
    this.#flushedBytes = flushedBytes;
    if (this.#isCongested && flushedBytes === this.#writtenBytes) {
      this.#isCongested = false;
      this.#contained(() => (hasDrained ? this.#session.drained() : this.#input.accepted()));
    }
    if (this.#isReadingStopped || (receivedBytes === 0 && frames.length === 0)) return;
    const received = frames.map((frame) => this.#adopt(frame));
    this.#contained(() => this.#input.receive(status, received));
    this.#options.link.requestBytesFree = this.#input.freeBytes;
    // Most pauses end before the client sends anything, so the thread learns of one only now.
    if (this.#isThreadPaused || !(this.#isPaused || this.#isSuspended)) return;
    this.#isThreadPaused = true;
    this.#send("pause");
  }

  onInvalid(reason: string): void {
    this.#contained(() => this.#input.fail(reason));
  }

  /** The client has sent its last request. */
  onEnded(): void {
    this.#hasEnded = true;
    this.#planEnd();
  }

  onClosed(): void {
    this.#contained(() => this.#session.closed());
    this.#isClosing = true;
  }

  write(chunks: readonly Uint8Array[], onWritten?: () => void, mayTransfer?: (chunk: Uint8Array) => boolean): boolean {
    if (this.#isClosing) return true;
    for (const { length } of chunks) this.#writtenBytes += length;
    this.#isCongested ||= this.#writtenBytes - this.#flushedBytes >= UNFLUSHED_BYTES_MAX;
    const { id, link } = this.#options;
    link.write({ kind: "write", id, chunks, isAwaited: this.#isCongested }, mayTransfer);
    // Each chunk has been copied or transferred.
    onWritten?.();
    return !this.#isCongested;
  }

  authenticated(): void {
    this.#send("authenticated");
    this.#options.onAuthenticated?.();
  }

  setSuspended(isSuspended: boolean): void {
    this.#isSuspended = isSuspended;
    if (isSuspended && !this.#isThreadPaused) this.#send("pause");
    this.#isThreadPaused ||= isSuspended;
    this.#resumeThread();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    this.#isPaused = false;
    this.#resumeThread();
    this.#planEnd();
  }

  close(reason: string): void {
    this.#logClosure(reason);
    this.end();
  }

  abort(reason: string): void {
    this.#logClosure(reason);
    this.#beginClosing("abort");
  }

  halfClose(): void {
    this.#send("halfClose");
  }

  stopReading(): void {
    this.#isReadingStopped = true;
  }

  end(): void {
    this.#beginClosing("end");
  }

  destroy(): void {
    this.#isClosing = true;
    this.#options.link.outbox.send({ kind: "destroy", id: this.#options.id });
  }

  idleMs(nowMs: number): number {
    if (this.#hasMoved) this.#lastMovedMs = nowMs;
    this.#hasMoved = false;
    return nowMs - this.#lastMovedMs;
  }

  #adopt({ frame, summaries }: SentFrame): ReceivedFrame {
    return { frame, owner: this.#options.link.adopt(frame), summaries };
  }

  #resumeThread(): void {
    if (!this.#isThreadPaused || this.#isPaused || this.#isSuspended) return;
    this.#isThreadPaused = false;
    this.#send("resume");
  }

  #beginClosing(kind: "end" | "abort"): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    this.#send(kind);
  }

  /**
   * Ends the stream to a client that has ended its own, after the responses of this turn. The session first dispatches
   * the Produce requests that it has queued: the thread reads ahead, and a producer with acks=0 may write and
   * disconnect. Other requests are dropped, because a fetch can wait a long time for memory.
   */
  #planEnd(): void {
    if (!this.#hasEnded) return;
    setImmediate(() => {
      if (!this.#isClosing && !this.#input.hasQueuedProduce) this.halfClose();
    });
  }

  #send(kind: Exclude<ConnectionCommand["kind"], "write">): void {
    this.#options.link.outbox.send({ kind, id: this.#options.id });
  }

  #logClosure(reason: string): void {
    if (this.#isClosing) return;
    const fields = { client: this.clientHost, listener: this.listener, reason };
    this.#options.context.closures.warn("client connection closed", fields);
  }

  #contained(action: () => void): void {
    try {
      action();
    } catch (error) {
      const { logger } = this.#options.context;
      logger.error("a session failed; its connection is closed", { client: this.clientHost, error });
      this.destroy();
    }
  }
}
