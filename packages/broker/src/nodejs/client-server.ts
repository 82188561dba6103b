import { createServer, type Server, type Socket } from "node:net";
import type { BrokerNode } from "../node/broker-node.ts";
import type { Logger } from "../ports.ts";
import { SocketConnection } from "./socket-connection.ts";

/** The client listener. Connections that arrive before the broker is ready wait. */
export class ClientServer {
  readonly #options: { readonly listener: string; readonly logger: Logger };
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #node: BrokerNode | null = null;

  constructor(options: { readonly listener: string; readonly logger: Logger }) {
    this.#options = options;
    this.#server = createServer({ pauseOnConnect: true, noDelay: true }, (socket) => {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
      // No other error handler is attached until the broker serves the connection.
      socket.on("error", () => {});
      if (this.#node !== null) this.#attach(socket, this.#node);
    });
  }

  /**
   * Resolves to the bound port.
   * @throws the system error if it cannot be bound.
   */
  listen(host: string, port: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#server.once("error", reject);
      this.#server.listen({ host, port }, () => resolve((this.#server.address() as { port: number }).port));
    });
  }

  /** Starts serving waiting and future connections. */
  serve(node: BrokerNode): void {
    this.#node = node;
    for (const socket of this.#sockets) this.#attach(socket, node);
  }

  /** Closes the listener and all connections. */
  close(): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  #attach(socket: Socket, node: BrokerNode): void {
    const connection = new SocketConnection(socket, this.#options);
    connection.attach(node.accept(connection));
  }
}
