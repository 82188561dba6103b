import type { ByteStream, StreamHandlers } from "@chronik/transport-tcp";
import { systemError } from "./environment.ts";
import type { HostPower } from "./host-power.ts";
import type { Pipe, PipeReader, PipeWriter } from "./pipe.ts";
import type { ProcessGuard } from "./process-guard.ts";

/** The process incarnation that owns a stream. */
export interface StreamOwner {
  readonly host: HostPower;
  readonly guard: ProcessGuard;
  /** Called when the stream is closed. `notify` informs the process, in a separate event. */
  left(stream: SimStream, notify: () => void): void;
}

/**
 * One end of a connection, as the process sees it.
 *
 * Invariants:
 * - Handlers are called through the process's guard, from their own event or another handler's, and never from inside a
 *   method call.
 * - A destroyed stream calls only `closed`. A dead process's stream calls no handler.
 */
export class SimStream implements ByteStream, PipeReader, PipeWriter {
  readonly guard: ProcessGuard;
  readonly host: HostPower;
  readonly localPort: number;
  remoteHost = "?";
  remotePort = 0;
  readonly #owner: StreamOwner;
  #inbound: Pipe | null = null;
  #outbound: Pipe | null = null;
  #handlers: StreamHandlers | null = null;
  #isClosed = false;
  #isReading = true;
  #hasEnded = false;
  #hasSeenEnd = false;

  constructor(owner: StreamOwner, localPort: number) {
    this.#owner = owner;
    this.guard = owner.guard;
    this.host = owner.host;
    this.localPort = localPort;
  }

  /** Closed, destroyed or dead. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isReading(): boolean {
    return this.#isReading;
  }

  get inbound(): Pipe {
    return this.#inbound!;
  }

  get outbound(): Pipe {
    return this.#outbound!;
  }

  /** Must be called before the process receives the stream. */
  joins(pipes: { inbound: Pipe; outbound: Pipe }): void {
    this.#inbound = pipes.inbound;
    this.#outbound = pipes.outbound;
  }

  attach(handlers: StreamHandlers): void {
    this.#handlers = handlers;
  }

  write(buffers: readonly Uint8Array[], written: () => void): void {
    if (this.#isClosed || this.#hasEnded) return;
    this.guard.effect();
    this.outbound.write(buffers, written);
  }

  end(): void {
    if (this.#isClosed || this.#hasEnded) return;
    this.guard.effect();
    this.#hasEnded = true;
    this.outbound.finish();
  }

  destroy(): void {
    if (this.#isClosed) return;
    // RFC 1122, section 4.2.2.13: closing with unread bytes resets the connection.
    const ending = this.inbound.hasArrived ? "reset" : "end";
    this.#leave();
    this.outbound.endWith(ending);
  }

  pause(): void {
    this.#isReading = false;
  }

  resume(): void {
    if (this.#isReading || this.#isClosed) return;
    this.#isReading = true;
    this.inbound.readOn();
  }

  /** Called when an outgoing connection is established. */
  connected(): void {
    if (this.#isClosed) return;
    this.outbound.open();
    this.guard.run(() => {
      if (!this.#isClosed) this.#handlers?.connected();
    });
  }

  received(piece: Uint8Array): void {
    this.#handlers?.data(piece);
  }

  sawEnd(): void {
    this.#hasSeenEnd = true;
    this.#handlers?.ended();
    this.#closeWhenDone();
  }

  finished(): void {
    this.#closeWhenDone();
  }

  rejected(hadBytes: boolean): void {
    // Two sides that close simultaneously do not reset each other.
    if (hadBytes || !this.inbound.isFinished) this.inbound.endWith("reset");
  }

  /** Fails a connection attempt or an established connection. */
  fail(code: string): void {
    if (this.#isClosed) return;
    this.#leave(systemError(code, this.remoteHost === "?" ? "connect" : "read"));
  }

  /** Called when the process dies. No handler runs afterwards, and its last writes may or may not be sent. */
  die(): void {
    if (this.#isClosed) return;
    this.outbound.takeAllOrDrop();
    this.#isClosed = true;
    this.inbound.readerDied();
  }

  #closeWhenDone(): void {
    if (!this.#isClosed && this.#hasSeenEnd && this.outbound.isFinished) this.#leave();
  }

  /** Closes the stream. Afterwards only `failed` (if there is an error) and `closed` are called. */
  #leave(error: Error | null = null): void {
    this.#isClosed = true;
    this.outbound.dropWaiting();
    this.#owner.left(this, () => {
      if (error !== null) this.#handlers?.failed(error);
      this.#handlers?.closed();
    });
  }
}
