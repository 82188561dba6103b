import { createServer, type Server, type Socket } from "node:net";
import { LimitedLog } from "../metadata/index.ts";
import type { BrokerNode } from "../node/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { SocketConnection } from "./socket-connection.ts";

interface ClientServerOptions extends Pick<BrokerPorts, "logger" | "clock"> {
  readonly listener: string;
}

/** The client listener. Connections that arrive before the broker is ready wait. */
export class ClientServer {
  readonly #options: ClientServerOptions;
  readonly #closures: LimitedLog;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #node: BrokerNode | null = null;

  constructor(options: ClientServerOptions) {
    this.#options = options;
    this.#closures = new LimitedLog({ ...options, isShared: true });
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
    const { listener, logger, clock } = this.#options;
    const connection = new SocketConnection({ socket, listener, logger, closures: this.#closures });
    connection.attach(node.accept(connection), { nowMs: clock.monotonicMs() });
  }
}
