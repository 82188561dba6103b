import type { ByteStream, StreamHandlers } from "../ports.ts";

/** Represents a rejected connection. It fails immediately. */
export class RejectedStream implements ByteStream {
  readonly remoteHost: string;
  readonly remotePort: number;
  readonly #why: Error;
  #isDestroyed = false;

  constructor(from: { remoteAddress: string | undefined; remotePort: number | undefined }, why: Error) {
    this.remoteHost = (from.remoteAddress ?? "?").replace(/^::ffff:/, "");
    this.remotePort = from.remotePort ?? 0;
    this.#why = why;
  }

  attach(handlers: StreamHandlers): void {
    setImmediate(() => {
      if (!this.#isDestroyed) handlers.failed(this.#why);
      handlers.closed();
    });
  }

  destroy(): void {
    this.#isDestroyed = true;
  }

  write(): void {}
  end(): void {}
  pause(): void {}
  resume(): void {}
}
