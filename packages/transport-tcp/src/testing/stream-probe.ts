import type { ByteStream, StreamHandlers } from "../ports.ts";
import { concatenate } from "./expectations.ts";

/** Wraps calls to the port, to detect handlers that are called synchronously. */
export class PortCalls {
  /** Violated rules. Handlers record them instead of throwing, because their caller might swallow the error. */
  readonly violations: string[] = [];
  #isInside = false;

  /** Runs a call to the port, during which no handler may be called. */
  call<Result>(body: () => Result): Result {
    this.#isInside = true;
    try {
      return body();
    } finally {
      this.#isInside = false;
    }
  }

  /** To be called first in every handler. */
  inHandler(name: string): void {
    this.expect(!this.#isInside, `${name} was called from inside a call of the port`);
  }

  /** Records the violation unless the condition holds. */
  expect(holds: boolean, violation: string): void {
    if (!holds) this.violations.push(violation);
  }
}

/** One end of a connection under test. Records its events and checks the rules of {@link StreamHandlers}. */
export class StreamProbe implements StreamHandlers {
  readonly stream: ByteStream;
  readonly chunks: Uint8Array[] = [];
  byteCount = 0;
  isConnected: boolean;
  isEnded = false;
  isClosed = false;
  error: (Error & { code?: unknown }) | null = null;
  /** Called after a chunk is recorded. */
  onData: () => void = () => {};
  onEnded: () => void = () => {};
  readonly #calls: PortCalls;
  readonly #isDialled: boolean;
  #isDestroyed = false;

  constructor(stream: ByteStream, options: { calls: PortCalls; isDialled: boolean }) {
    this.stream = stream;
    this.#calls = options.calls;
    this.#isDialled = options.isDialled;
    this.isConnected = !options.isDialled;
    this.#calls.call(() => stream.attach(this));
  }

  /** All received bytes, concatenated. */
  get bytes(): Uint8Array {
    return concatenate(this.chunks);
  }

  /** Returns a counter of the calls to `written`. `onWritten` is called after each. */
  write(buffers: readonly Uint8Array[], onWritten: () => void = () => {}): { count: number } {
    const written = { count: 0 };
    const note = (): void => {
      this.#inHandler("written");
      written.count += 1;
      this.#calls.expect(written.count === 1, "written was called twice");
      onWritten();
    };
    this.#calls.call(() => this.stream.write(buffers, note));
    return written;
  }

  /** Half-closes the stream, and checks that this calls no handler synchronously. */
  end(): void {
    this.#calls.call(() => this.stream.end());
  }

  /** Destroys the stream, and checks that this calls no handler synchronously. */
  destroy(): void {
    this.#isDestroyed = true;
    this.#calls.call(() => this.stream.destroy());
  }

  /** Pauses the stream, and checks that this calls no handler synchronously. */
  pause(): void {
    this.#calls.call(() => this.stream.pause());
  }

  /** Resumes the stream, and checks that this calls no handler synchronously. */
  resume(): void {
    this.#calls.call(() => this.stream.resume());
  }

  connected(): void {
    this.#inHandler("connected");
    this.#calls.expect(this.#isDialled && !this.isConnected, "connected came twice, or on an accepted stream");
    this.isConnected = true;
  }

  data(bytes: Uint8Array): void {
    this.#inHandler("data");
    this.#calls.expect(this.isConnected && !this.isEnded, "data came before connected, or after ended");
    this.#calls.expect(bytes.byteLength > 0, "data was empty");
    this.chunks.push(bytes);
    this.byteCount += bytes.byteLength;
    this.onData();
  }

  ended(): void {
    this.#inHandler("ended");
    this.#calls.expect(this.isConnected && !this.isEnded, "ended came before connected, or twice");
    this.isEnded = true;
    this.onEnded();
  }

  failed(error: Error): void {
    this.#inHandler("failed");
    this.error = error;
  }

  closed(): void {
    this.#calls.inHandler("closed");
    this.#calls.expect(!this.isClosed, "closed came twice");
    this.isClosed = true;
  }

  #inHandler(name: string): void {
    this.#calls.inHandler(name);
    this.#calls.expect(!this.isClosed, `${name} came after closed`);
    this.#calls.expect(!this.#isDestroyed, `${name} came after destroy`);
    this.#calls.expect(this.error === null, `${name} came after failed`);
  }
}
