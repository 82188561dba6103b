import { kafkaBatchFraming } from "@chronik/broker";
import { type ByteStream, TransportError } from "@chronik/transport-tcp";
import { replicationPayloadOf } from "@chronik/transport-tcp/internal";
import type { Buffers } from "@chronik/wal";
import { verifyRead } from "@chronik/wal/internal";
import type { Outbox } from "../network/outbox.ts";
import type { ReadWindow } from "../network/read-window.ts";
import { FrameCollector } from "./frame-collector.ts";
import type { PeerReport, PostedError, StreamCommand } from "./messages.ts";

/**
 * How long the thread may keep progress to itself. The event loop closes a connection that seems silent, although a
 * large frame may only be arriving slowly.
 */
const PROGRESS_MS = 100;

/** What the streams of one peer thread share. */
export interface RelayContext {
  readonly outbox: Outbox<PeerReport>;
  readonly buffers: Buffers;
  readonly window: ReadWindow;
  readonly onClosed: (id: number) => void;
}

/** The part of a peer connection that runs on a thread. It executes commands on a stream, and reports its events. */
export class RelayedStream {
  readonly #id: number;
  readonly #stream: ByteStream;
  readonly #context: RelayContext;
  readonly #frames: FrameCollector;
  /** Restarted for each collected frame. */
  readonly #slowFrame = setTimeout(() => this.#frames.flush(), PROGRESS_MS);
  /** A stream has no event for the start of its TLS handshake. */
  readonly #reachedCheck = setInterval(() => this.#reportReached(), PROGRESS_MS);
  /** Number of reads whose marks have not returned. */
  #awaitedMarks = 0;
  /** Whether the event loop has paused the stream. */
  #isPaused = false;
  readonly #onMark = (): void => {
    if (--this.#awaitedMarks === 0 && !this.#isPaused) this.#stream.resume();
  };

  constructor(id: number, stream: ByteStream, context: RelayContext) {
    const { outbox, buffers } = context;
    this.#id = id;
    this.#stream = stream;
    this.#context = context;
    this.#frames = new FrameCollector({
      allocate: (sizeBytes) => {
        this.#slowFrame.refresh();
        return buffers.owner().allocate(sizeBytes);
      },
      onFrame: (frame) => this.#reportFrame(frame),
      // Posting a view copies its whole buffer.
      onBytes: (bytes) => outbox.send({ kind: "data", id, bytes: new Uint8Array(bytes) }),
    });
    if (id < 0) clearInterval(this.#reachedCheck);
    stream.attach({
      lookedUp: () => outbox.send({ kind: "lookedUp", id }),
      connected: () => {
        clearInterval(this.#reachedCheck);
        outbox.send({ kind: "connected", id, remoteHost: stream.remoteHost, remotePort: stream.remotePort });
      },
      data: (bytes) => this.#read(bytes),
      transientData: (bytes) => this.#read(bytes),
      receiveBuffer: () => this.#frames.receiveBuffer,
      ended: () => {
        this.#frames.flush();
        outbox.send({ kind: "ended", id });
      },
      failed: (error) => {
        this.#reportReached();
        outbox.send({ kind: "failed", id, error: toPosted(error) });
      },
      closed: () => {
        clearTimeout(this.#slowFrame);
        clearInterval(this.#reachedCheck);
        outbox.send({ kind: "closed", id });
        context.onClosed(id);
      },
    });
  }

  execute(command: StreamCommand): void {
    switch (command.kind) {
      case "write":
        return this.#write(command.bytes, command.isAwaited);
      case "pause":
        this.#isPaused = true;
        return this.#stream.pause();
      case "resume":
        this.#isPaused = false;
        return this.#awaitedMarks === 0 ? this.#stream.resume() : undefined;
      default:
        return this.#stream[command.kind]();
    }
  }

  #read(bytes: Uint8Array): void {
    // The bytes may be in a buffer that the collector transfers.
    const { length } = bytes;
    this.#frames.push(bytes);
    if (this.#context.window.count(length, this.#onMark) && this.#awaitedMarks++ === 0) this.#stream.pause();
  }

  #reportFrame(bytes: Uint8Array): void {
    const payload = replicationPayloadOf(bytes);
    const isIntact = payload !== null && verifyRead(kafkaBatchFraming, payload).verifiedBytes === payload.length;
    const verifiedBytes = isIntact ? payload.length : 0;
    this.#context.outbox.send({ kind: "frame", id: this.#id, bytes, verifiedBytes }, [bytes.buffer]);
  }

  #write(bytes: Uint8Array, isAwaited: boolean): void {
    const { outbox, buffers } = this.#context;
    const { buffer } = bytes;
    this.#stream.write([bytes], () => {
      if (buffer.byteLength >= buffers.bytesMin) outbox.sendLazily({ kind: "buffer", buffer }, [buffer]);
      if (isAwaited) outbox.send({ kind: "written", id: this.#id });
    });
  }

  #reportReached(): void {
    if (this.#stream.isReached !== true) return;
    clearInterval(this.#reachedCheck);
    this.#context.outbox.send({ kind: "reached", id: this.#id });
  }
}

function toPosted(error: NodeJS.ErrnoException): PostedError {
  const { message } = error;
  if (error instanceof TransportError) return { isTransportError: true, code: error.code, message };
  return { isTransportError: false, code: error.code, message };
}
