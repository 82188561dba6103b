import type { ClientSession } from "@chronik/broker";
import { FrameError, FrameReader, isProduce, summarizeRequest } from "@chronik/broker/internal";
import { nodeDecompression } from "@chronik/common/compression";
import { nodeAllocate } from "@chronik/wal/internal/node";
import type { ServedConnection } from "./client-socket.ts";
import type { FramingContext } from "./framing-context.ts";
import type { Command, ConnectionCommand, Report, SentFrame } from "./messages.ts";

/** How long one connection validates batches before the thread serves the others. */
const SLICE_MS = 2;
/** A request of this size is posted at once, so that its write begins while the thread reads the next one. */
const URGENT_BYTES = 256 * 1024;

/** A complete request that has not been posted yet. */
interface QueuedFrame {
  readonly frame: Uint8Array;
  /** Whether the frame is the only content of its buffer. */
  readonly ownsBuffer: boolean;
  readonly summarizing: Generator<void, number[]> | null;
}

/**
 * The part of a client's session that runs on a network thread. It splits the bytes into requests, validates their
 * batches, and posts them to the event loop in order. It writes the responses that it gets from there.
 */
export class FramingSession implements ClientSession {
  readonly #id: number;
  readonly #connection: ServedConnection;
  readonly #context: FramingContext;
  readonly #frames: FrameReader;
  /** The socket is not read while these wait for a later turn. */
  readonly #queued: QueuedFrame[] = [];
  /** The reports that must follow the queued frames. */
  readonly #last: Report[] = [];
  #unreportedBytes = 0;
  #unreportedReads = 0;
  #reservedBytes = 0;
  #writtenBytes = 0;
  #flushedBytes = 0;
  #hasDrained = false;
  #takenBytes = 0;
  /** The sum of the flushed and the taken bytes in the last report. Both only grow. */
  #reportedOutput = 0;
  /** Whether the event loop has paused the connection. */
  #isPaused = false;
  /** Number of reads whose marks have not returned. */
  #awaitedMarks = 0;
  #isReading = true;
  /** Set once the input has ended or is invalid. */
  #isOver = false;
  readonly #onMark = (): void => {
    this.#awaitedMarks--;
    this.#regulate();
  };

  constructor(command: Command & { kind: "serve" }, connection: ServedConnection, context: FramingContext) {
    this.#id = command.id;
    this.#connection = connection;
    this.#context = context;
    this.#frames = new FrameReader(command.frameBytesMax, nodeAllocate, context.buffers);
    this.#frames.unauthenticatedBytesMax = command.unauthenticatedBytesMax;
  }

  data(bytes: Uint8Array): void {
    this.#consume(bytes, false);
  }

  transientData(bytes: Uint8Array): void {
    this.#consume(bytes, true);
  }

  receiveBuffer(): Uint8Array | null {
    return this.#isOver ? null : this.#frames.receiveBuffer;
  }

  drained(): void {
    this.#context.setCongested(this, false);
    this.#flushedBytes = this.#writtenBytes;
    this.#hasDrained = true;
    this.reportChanges();
  }

  /** The socket's own `close` event calls {@link end}. */
  closed(): void {}

  /** Takes no more input, and posts a report after the requests that are complete. */
  end(report: Report): void {
    this.#isOver = true;
    this.#setReserved(0);
    this.#context.setCongested(this, false);
    this.reportAfterRequests(report);
  }

  reportAfterRequests(report: Report): void {
    if (this.#queued.length === 0) this.#context.outbox.send(report);
    else this.#last.push(report);
  }

  execute(command: ConnectionCommand): void {
    const connection = this.#connection;
    switch (command.kind) {
      case "write":
        return this.#write(command.chunks, command.isAwaited);
      case "pause":
      case "resume":
        this.#isPaused = command.kind === "pause";
        return this.#regulate();
      case "authenticated":
        this.#frames.unauthenticatedBytesMax = Number.POSITIVE_INFINITY;
        return;
      case "halfClose":
        return connection.halfClose!();
      case "end":
        return connection.end();
      case "abort":
        return connection.abort!("");
    }
  }

  reportChanges(): void {
    if (!this.#isOver) this.#takenBytes = this.#connection.takenBytes!;
    if (this.#unreportedBytes > 0 || this.#flushedBytes + this.#takenBytes !== this.#reportedOutput)
      this.#report([], []);
  }

  #consume(bytes: Uint8Array, isTransient: boolean): void {
    if (this.#isOver) return;
    const context = this.#context;
    const { length } = bytes;
    const isTrusted = this.#frames.unauthenticatedBytesMax === Number.POSITIVE_INFINITY;
    const isIdle = this.#queued.length === 0;
    this.#unreportedBytes += length;
    this.#unreportedReads++;
    this.#frames.mayReserve = isTrusted && context.reservableBytes > 0;
    try {
      this.#frames.push(
        bytes,
        (frame, owner) => {
          const summarizing = isTrusted && isProduce(frame) ? summarizeRequest(frame, nodeDecompression) : null;
          this.#queued.push({ frame, ownsBuffer: owner !== null, summarizing });
        },
        isTransient,
      );
      this.#setReserved(this.#frames.reservedBytes);
    } catch (error) {
      if (!(error instanceof FrameError)) throw error;
      this.end({ kind: "invalid", id: this.#id, reason: error.message });
    }
    if (isIdle && this.#queued.length > 0) this.#postQueued();
    if (this.#unreportedBytes > 0) context.reportLater(this);
    if (context.window.count(length, this.#onMark)) this.#awaitedMarks++;
    this.#regulate();
  }

  /** Posts the queued frames that can be validated in one slice, and continues in the next turn. */
  #postQueued(): void {
    const endMs = performance.now() + SLICE_MS;
    const frames: SentFrame[] = [];
    const transferred: ArrayBufferLike[] = [];
    let isUrgent = false;
    while (frames.length < this.#queued.length) {
      const { frame, ownsBuffer, summarizing } = this.#queued[frames.length]!;
      const step = summarizing === null ? undefined : this.#advance(summarizing);
      if (step !== undefined && !step.done) {
        if (performance.now() < endMs) continue;
        break;
      }
      // Posting a view copies its whole buffer.
      frames.push({ frame: ownsBuffer ? frame : new Uint8Array(frame), summaries: step?.value });
      if (ownsBuffer) transferred.push(frame.buffer);
      isUrgent ||= frame.length >= URGENT_BYTES;
    }
    this.#queued.splice(0, frames.length);
    if (frames.length > 0) this.#report(frames, transferred);
    if (isUrgent) this.#context.outbox.flush();
    if (this.#queued.length > 0) setImmediate(() => this.#postQueued());
    else for (const report of this.#last.splice(0)) this.#context.outbox.send(report);
    this.#regulate();
  }

  /** After a bug, the request has no summaries. The event loop validates it, and the other connections continue. */
  #advance(summarizing: Generator<void, number[]>): IteratorResult<void, number[]> {
    try {
      return summarizing.next();
    } catch (error) {
      this.#context.logger.error("internal error while validating a request on a network thread", { error });
      return { done: true, value: [] };
    }
  }

  #report(frames: readonly SentFrame[], transferred: readonly ArrayBufferLike[]): void {
    if (!this.#isOver) this.#takenBytes = this.#connection.takenBytes!;
    const status: Report = {
      kind: "status",
      id: this.#id,
      receivedBytes: this.#unreportedBytes,
      readCount: this.#unreportedReads,
      partialBytes: this.#isOver ? 0 : this.#frames.bufferedBytes,
      frames,
      flushedBytes: this.#flushedBytes,
      hasDrained: this.#hasDrained,
      takenBytes: this.#takenBytes,
    };
    this.#context.outbox.send(status, transferred);
    this.#unreportedBytes = 0;
    this.#unreportedReads = 0;
    this.#hasDrained = false;
    this.#reportedOutput = this.#flushedBytes + this.#takenBytes;
  }

  #write(chunks: readonly Uint8Array[], isAwaited: boolean): void {
    const context = this.#context;
    const reused = new Set<ArrayBufferLike>();
    for (const { length, buffer } of chunks) {
      this.#writtenBytes += length;
      if (buffer.byteLength >= context.buffers.bytesMin) reused.add(buffer);
    }
    const giveBack = () => {
      for (const buffer of reused) context.outbox.sendLazily({ kind: "buffer", buffer }, [buffer]);
    };
    if (this.#connection.write(chunks, reused.size > 0 ? giveBack : undefined)) this.#flushedBytes = this.#writtenBytes;
    else context.setCongested(this, true);
    if (isAwaited && this.#flushedBytes === this.#writtenBytes) this.reportChanges();
    else context.reportLater(this);
  }

  #setReserved(bytes: number): void {
    this.#context.reservableBytes -= bytes - this.#reservedBytes;
    this.#reservedBytes = bytes;
  }

  #regulate(): void {
    const mayRead = !this.#isPaused && this.#awaitedMarks === 0 && this.#queued.length === 0;
    if (mayRead === this.#isReading) return;
    this.#isReading = mayRead;
    if (mayRead) this.#connection.resume();
    else this.#connection.pause();
  }
}
