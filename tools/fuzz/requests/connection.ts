import { connect, type Socket } from "node:net";
import { FrameReader } from "@chronik/common/wire";
import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";

/** A connection that sends arbitrary bytes and receives whole frames. */
export class Connection {
  readonly #socket: Socket;
  readonly #frames = new FrameReader();
  #listener: ((frame: Uint8Array | null) => void) | null = null;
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
  exchange(frame: Uint8Array, waitMs: number): Promise<Uint8Array | null | "silent"> {
    if (this.isClosed) return Promise.resolve(null);
    const response = this.#next(waitMs);
    const length = Buffer.alloc(4);
    length.writeInt32BE(frame.length);
    this.#open++;
    this.#socket.write(Buffer.concat([length, frame]));
    return response;
  }

  /** Like {@link exchange}, for a well-formed request. */
  async request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    { version, waitMs }: { readonly version: number; readonly waitMs: number },
  ): Promise<ResponseOf<Api> | null | "silent"> {
    const chunks = encodeRequest({ api, version, correlationId: 1, clientId: "steady", body: body as never });
    const frame = await this.exchange(Buffer.concat(chunks).subarray(4), waitMs);
    if (frame === null || frame === "silent") return frame;
    return decodeResponse({ api, version, frame }).body as ResponseOf<Api>;
  }

  /** Waits for a timed-out request. Returns whether a response arrived or the connection closed within `waitMs`. */
  async isSettled(waitMs: number): Promise<boolean> {
    return this.isClosed || this.#open === 0 || (await this.#next(waitMs)) !== "silent";
  }

  close(): void {
    this.isClosed = true;
    this.#socket.destroy();
  }

  #next(waitMs: number): Promise<Uint8Array | null | "silent"> {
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
    for (const frame of this.#frames.push(bytes)) {
      this.#open--;
      this.#notify(frame);
    }
  }

  #notify(frame: Uint8Array | null): void {
    const listener = this.#listener;
    this.#listener = null;
    listener?.(frame);
  }
}
