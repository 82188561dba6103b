import { connect, type Socket } from "node:net";

/** A connection that sends arbitrary bytes and receives whole frames. */
export class Connection {
  readonly #socket: Socket;
  #received = Buffer.alloc(0);
  #listener: ((frame: Buffer | null) => void) | null = null;
  /** Number of requests in flight. */
  #open = 0;
  isClosed = false;

  constructor(port: number) {
    this.#socket = connect({ port, host: "127.0.0.1", noDelay: true });
    this.#socket.on("data", (bytes: Buffer) => this.#receive(bytes));
    // Errors surface in the node's log or as a closed connection.
    this.#socket.on("error", () => undefined);
    this.#socket.on("close", () => {
      this.isClosed = true;
      this.#notify(null);
    });
  }

  /** Sends a frame. Resolves to the response, to null if the node closes the connection, or to "silent" on timeout. */
  exchange(frame: Uint8Array, waitMs: number): Promise<Buffer | null | "silent"> {
    if (this.isClosed) return Promise.resolve(null);
    const response = this.#next(waitMs);
    const length = Buffer.alloc(4);
    length.writeInt32BE(frame.length);
    this.#open++;
    this.#socket.write(Buffer.concat([length, frame]));
    return response;
  }

  /** Waits for a timed-out request. Returns whether a response arrived or the connection closed within `waitMs`. */
  async isSettled(waitMs: number): Promise<boolean> {
    return this.isClosed || this.#open === 0 || (await this.#next(waitMs)) !== "silent";
  }

  close(): void {
    this.isClosed = true;
    this.#socket.destroy();
  }

  #next(waitMs: number): Promise<Buffer | null | "silent"> {
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.#listener = null;
        resolve("silent");
      }, waitMs);
      this.#listener = (response) => {
        clearTimeout(timer);
        resolve(response);
      };
    });
  }

  #receive(bytes: Buffer): void {
    this.#received = Buffer.concat([this.#received, bytes]);
    const end = this.#received.length < 4 ? Number.POSITIVE_INFINITY : 4 + this.#received.readInt32BE(0);
    if (this.#received.length < end) return;
    const frame = this.#received.subarray(4, end);
    this.#received = this.#received.subarray(end);
    this.#open--;
    this.#notify(frame);
  }

  #notify(frame: Buffer | null): void {
    const listener = this.#listener;
    this.#listener = null;
    listener?.(frame);
  }
}
