/** A connection that is redialed with another method if the peer rejects the first. Its owner sees one connection. */
import type { ByteStream, StreamHandlers } from "../ports.ts";

/** Returns the next method to try after this failure, or null if there is none. */
export type NextAttempt = (error: Error) => (() => ByteStream) | null;

interface EarlyWrite {
  readonly buffers: readonly Uint8Array[];
  readonly written: () => void;
}

export class FallbackStream implements ByteStream {
  readonly #next: NextAttempt;
  #stream: ByteStream;
  /** The replacement for a failed stream, opened once that stream has closed. */
  #following: (() => ByteStream) | null = null;
  /** `lookedUp` is reported only once, or the owner would start the connection timeout twice. */
  #isLookedUp = false;
  #isConnected = false;
  /** Operations to replay on the stream that connects. */
  #early: EarlyWrite[] = [];
  #isEnded = false;
  #isPaused = false;
  #isDestroyed = false;

  constructor(first: () => ByteStream, next: NextAttempt) {
    this.#stream = first();
    this.#next = next;
  }

  get remoteHost(): string {
    return this.#stream.remoteHost;
  }

  get remotePort(): number {
    return this.#stream.remotePort;
  }

  get isLookingUp(): boolean {
    return !this.#isLookedUp && this.#stream.isLookingUp === true;
  }

  get isReached(): boolean {
    return this.#stream.isReached === true;
  }

  attach(handlers: StreamHandlers): void {
    this.#isLookedUp = !this.isLookingUp;
    this.#attachStream(handlers);
  }

  write(buffers: readonly Uint8Array[], written: () => void): void {
    if (this.#isConnected) this.#stream.write(buffers, written);
    else if (!this.#isEnded) this.#early.push({ buffers, written });
  }

  end(): void {
    this.#isEnded = true;
    if (this.#isConnected) this.#stream.end();
  }

  destroy(): void {
    this.#isDestroyed = true;
    this.#early = [];
    this.#stream.destroy();
  }

  pause(): void {
    this.#isPaused = true;
    if (this.#isConnected) this.#stream.pause();
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#isConnected) this.#stream.resume();
  }

  #attachStream(handlers: StreamHandlers): void {
    this.#stream.attach({
      lookedUp: () => this.#lookedUp(handlers),
      connected: () => this.#connected(handlers),
      data: (bytes) => handlers.data(bytes),
      ended: () => handlers.ended(),
      failed: (error) => {
        this.#following = this.#isConnected ? null : this.#next(error);
        if (this.#following === null) handlers.failed(error);
      },
      closed: () => this.#closed(handlers),
    });
  }

  #lookedUp(handlers: StreamHandlers): void {
    if (this.#isLookedUp) return;
    this.#isLookedUp = true;
    handlers.lookedUp?.();
  }

  #connected(handlers: StreamHandlers): void {
    this.#isConnected = true;
    for (const { buffers, written } of this.#early) this.#stream.write(buffers, written);
    this.#early = [];
    if (this.#isPaused) this.#stream.pause();
    if (this.#isEnded) this.#stream.end();
    handlers.connected();
  }

  #closed(handlers: StreamHandlers): void {
    const following = this.#following;
    this.#following = null;
    if (following === null || this.#isDestroyed) return handlers.closed();
    this.#stream = following();
    this.#attachStream(handlers);
  }
}
