import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { EvictionQueue } from "@chronik/transport-tcp/internal";

/** The default connection limit of the admin port. */
export const ADMIN_CONNECTIONS_MIN = 64;
/** Share of the limit that connections with a request in progress can keep. The rest stays available to probes. */
const BUSY_SHARE_MAX = 3 / 4;

interface Connection {
  readonly socket: Socket;
  readonly address: string;
  /** The response to the latest request. */
  response: ServerResponse | null;
}

/**
 * Limits the connections of an HTTP port without ever rejecting a new one, which might be a health probe.
 *
 * At the limit, the oldest connection of the address that has the most is closed. Connections whose request the node
 * is still working on are skipped. Those that are idle, in a TLS handshake, sending a request or reading a finished
 * response are not.
 */
export class AdminConnections {
  readonly #countMax: number;
  readonly #onEvicted: (address: string) => void;
  /** By endpoints, which a TLS socket shares with the TCP socket under it. */
  readonly #connections = new Map<string, Connection>();
  readonly #queue = new EvictionQueue<Connection>();

  constructor(countMax: number, onEvicted: (address: string) => void) {
    this.#countMax = countMax;
    this.#onEvicted = onEvicted;
  }

  get count(): number {
    return this.#connections.size;
  }

  /** Whether a request is being processed on any connection. */
  get isBusy(): boolean {
    return [...this.#connections.values()].some(isBusy);
  }

  /** Adds a TCP socket that has just been accepted. */
  add(socket: Socket): void {
    const key = keyOf(socket);
    const connection: Connection = { socket, address: socket.remoteAddress ?? "", response: null };
    this.#connections.set(key, connection);
    this.#queue.add(connection, connection.address);
    socket.once("close", () => {
      this.#queue.delete(connection);
      if (this.#connections.get(key) === connection) this.#connections.delete(key);
    });
    if (this.#queue.size > this.#countMax) this.#evict();
  }

  onRequest({ socket }: IncomingMessage, response: ServerResponse): void {
    const connection = this.#connections.get(keyOf(socket));
    if (connection !== undefined) connection.response = response;
  }

  /** Closes every connection that is open now, after the response that is being prepared for it, if any. */
  retireAll(): void {
    for (const connection of this.#connections.values()) {
      if (isBusy(connection) && !connection.response!.headersSent)
        connection.response!.setHeader("connection", "close");
      else connection.socket.destroy();
    }
  }

  closeAll(): void {
    for (const { socket } of this.#connections.values()) socket.destroy();
  }

  #evict(): void {
    const skipped: Connection[] = [];
    let next = this.#queue.next!;
    while (isBusy(next) && skipped.length < this.#countMax * BUSY_SHARE_MAX) {
      skipped.push(next);
      this.#queue.delete(next);
      next = this.#queue.next!;
    }
    this.#queue.delete(next);
    for (const connection of skipped) this.#queue.add(connection, connection.address);
    next.socket.destroy();
    this.#onEvicted(next.address);
  }
}

function isBusy({ response }: Connection): boolean {
  return response?.req.complete === true && !response.writableEnded;
}

function keyOf({ localAddress, remoteAddress, remotePort }: Socket): string {
  return `${localAddress} ${remoteAddress} ${remotePort}`;
}
