import { type ByteStream, type StreamHandlers, TransportError } from "@chronik/transport-tcp";
import type { Buffers } from "@chronik/wal";
import { concatenate } from "@chronik/wal/internal";
import type { Outbox } from "../network/outbox.ts";
import type { PeerCommand, PostedError, StreamReport } from "./messages.ts";
import type { VerifiedBatches } from "./verified-batches.ts";

/** Up to this size, writes are assumed to fit into the kernel's buffer, so small messages need no confirmation. */
const UNCONFIRMED_BYTES_MAX = 64 * 1024;

/** What the streams of one peer thread share. */
export interface StreamLink {
  readonly outbox: Outbox<PeerCommand>;
  readonly buffers: Buffers;
  readonly verified: VerifiedBatches;
  /** Returns the buffer of a frame to the thread. */
  readonly giveBack: (buffer: ArrayBufferLike) => void;
}

/** The event loop's end of a peer connection whose socket is on a thread. */
export class ThreadStream implements ByteStream {
  remoteHost = "?";
  remotePort = 0;
  isLookingUp = false;
  isReached = false;
  isConnected = false;
  readonly #id: number;
  readonly #link: StreamLink;
  #handlers!: StreamHandlers;
  /** The callbacks of the writes that the thread will confirm, oldest first. */
  readonly #awaited: (() => void)[] = [];
  #unconfirmedBytes = 0;
  /** The reports that wait for the end of a pause. */
  readonly #held: StreamReport[] = [];
  #isPaused = false;
  #isEnded = false;
  #isDestroyed = false;

  constructor(id: number, link: StreamLink) {
    this.#id = id;
    this.#link = link;
  }

  attach(handlers: StreamHandlers): void {
    this.#handlers = handlers;
  }

  write(chunks: readonly Uint8Array[], written: () => void): void {
    if (this.#isEnded || this.#isDestroyed) return;
    const { outbox, buffers } = this.#link;
    // The log and the other followers still use the batches, so the thread gets a copy.
    const bytes = concatenate(chunks, (sizeBytes) =>
      sizeBytes < buffers.bytesMin ? new Uint8Array(sizeBytes) : buffers.owner().allocate(sizeBytes),
    );
    this.#unconfirmedBytes += bytes.length;
    const isAwaited = !this.isConnected || this.#awaited.length > 0 || this.#unconfirmedBytes > UNCONFIRMED_BYTES_MAX;
    outbox.send(
      { kind: "write", id: this.#id, bytes, isAwaited },
      bytes.length < buffers.bytesMin ? [] : [bytes.buffer],
    );
    if (!isAwaited) return queueMicrotask(() => this.#isDestroyed || written());
    this.#unconfirmedBytes = 0;
    this.#awaited.push(written);
  }

  end(): void {
    this.#isEnded = true;
    this.#link.outbox.send({ kind: "end", id: this.#id });
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#link.outbox.send({ kind: "destroy", id: this.#id });
    this.#releaseHeld();
  }

  pause(): void {
    this.#isPaused = true;
    this.#link.outbox.send({ kind: "pause", id: this.#id });
  }

  resume(): void {
    this.#isPaused = false;
    this.#link.outbox.send({ kind: "resume", id: this.#id });
    this.#releaseHeld();
  }

  receive(report: StreamReport): void {
    const isInput = report.kind === "data" || report.kind === "frame" || report.kind === "ended";
    const mustWait = this.#held.length > 0 ? report.kind !== "written" : isInput && this.#isHolding;
    if (mustWait) this.#held.push(report);
    else this.#deliver(report);
  }

  get #isHolding(): boolean {
    return this.#isPaused && !this.#isDestroyed;
  }

  #releaseHeld(): void {
    queueMicrotask(() => {
      while (this.#held.length > 0 && !this.#isHolding) this.#deliver(this.#held.shift()!);
    });
  }

  #deliver(report: StreamReport): void {
    const handlers = this.#handlers;
    if (this.#isDestroyed && report.kind !== "closed") return;
    switch (report.kind) {
      case "data":
        return handlers.data(report.bytes);
      case "frame":
        return this.#deliverFrame(report.bytes, report.verifiedBytes);
      case "written":
        return this.#awaited.shift()!();
      case "lookedUp":
        this.isLookingUp = false;
        return handlers.lookedUp?.();
      case "reached":
        this.isReached = true;
        return;
      case "connected":
        ({ remoteHost: this.remoteHost, remotePort: this.remotePort } = report);
        this.isReached = true;
        this.isConnected = true;
        return handlers.connected();
      case "ended":
        return handlers.ended();
      case "failed":
        this.#isDestroyed = true;
        return handlers.failed(fromPosted(report.error));
      case "closed":
        this.#isDestroyed = true;
        return handlers.closed();
    }
  }

  /** The receiver borrows the buffer instead of copying it. It returns to the thread when all have released it. */
  #deliverFrame(bytes: Uint8Array, verifiedBytes: number): void {
    const { buffers, verified, giveBack } = this.#link;
    const handlers = this.#handlers;
    if (handlers.transientData === undefined) return handlers.data(bytes);
    const owner = buffers.owner();
    owner.adopt(bytes, giveBack);
    verified.during(bytes.subarray(bytes.length - verifiedBytes), () => handlers.transientData!(bytes));
    owner.release();
  }
}

function fromPosted({ isTransportError, code, message }: PostedError): Error {
  return isTransportError ? new TransportError(code, message) : Object.assign(new Error(message), { code });
}
