import { connect as connectTcp, isIP, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import type { ISocketFactory } from "kafkajs";

/**
 * Owns the sockets of KafkaJS clients. A consumer that is disconnected while it retries can rejoin its group afterward,
 * and the group then cannot be deleted. Without sockets, it cannot.
 */
export class KafkaJsSockets {
  readonly #sockets = new Set<Socket>();
  #isClosed = false;

  readonly factory: ISocketFactory = ({ host, port, ssl, onConnect }) => {
    if (this.#isClosed) throw new Error("the client is closed");
    const socket = ssl
      ? connectTls({ host, port, ...(isIP(host) === 0 && { servername: host }), ...ssl }, onConnect)
      : connectTcp({ host, port }, onConnect);
    this.#sockets.add(socket);
    return socket.once("close", () => this.#sockets.delete(socket));
  };

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Closes all sockets, and rejects new ones. */
  close(): void {
    this.#isClosed = true;
    // Only an error makes KafkaJS stop the timers of a connection.
    for (const socket of this.#sockets) socket.destroy(new Error("the client is closed"));
  }
}
