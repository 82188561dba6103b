import type { Socket } from "node:net";
import type { ClientConnection, ClientSession, Logger } from "../ports.ts";

/** How long a client has to read its last responses while its connection closes. */
const LINGER_MS = 1000;

/** A client socket as seen by the broker. An error here or in the session closes only this connection. */
export class SocketConnection implements ClientConnection {
  readonly listener: string;
  readonly clientHost: string;
  readonly #socket: Socket;
  readonly #logger: Logger;
  #closing = false;

  constructor(socket: Socket, { listener, logger }: { readonly listener: string; readonly logger: Logger }) {
    this.#socket = socket;
    this.#logger = logger;
    this.listener = listener;
    this.clientHost = `/${socket.remoteAddress?.replace(/^::ffff:/, "") ?? "unknown"}`;
  }

  /** Starts passing the client's data to the session. */
  attach(session: ClientSession): void {
    const socket = this.#socket;
    // Each chunk is a fresh allocation of Node's, so that the session may keep views of it.
    socket.on("data", (bytes) => this.#contained(() => this.#closing || session.data(bytes)));
    socket.on("drain", () => this.#contained(() => this.#closing || session.drained()));
    socket.on("error", (error) => this.#logger.debug("client connection failed", { client: this.clientHost, error }));
    socket.once("close", () => {
      this.#contained(() => session.closed());
      this.#closing = true;
    });
    socket.resume();
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#closing || chunks.length === 0) return true;
    this.#socket.cork();
    for (const chunk of chunks) this.#socket.write(chunk);
    this.#socket.uncork();
    return this.#socket.writableLength < this.#socket.writableHighWaterMark;
  }

  pause(): void {
    if (!this.#closing) this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(reason: string): void {
    if (this.#closing) return;
    this.#closing = true;
    this.#logger.warn("client connection closed", { client: this.clientHost, reason });
    // Keep reading and discarding input: closing with unread bytes would reset the connection, and the client would
    // lose its last responses.
    this.#socket.end();
    this.#socket.resume();
    setTimeout(() => this.#socket.destroy(), LINGER_MS).unref();
  }

  #contained(action: () => unknown): void {
    try {
      action();
    } catch (error) {
      this.#logger.error("a session failed; its connection is closed", { client: this.clientHost, error });
      this.#closing = true;
      this.#socket.destroy();
    }
  }
}
