import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";

const HOST = "127.0.0.1";

/** Forwards loopback ports to others, and counts the bytes in both directions. */
export class CountingProxy {
  bytes = 0;
  readonly #closed = new AbortController();

  async forward(port: number, targetPort: number): Promise<void> {
    const server = createServer({ noDelay: true }, (client) => {
      const target = connect({ host: HOST, port: targetPort, noDelay: true });
      this.#relay(client, target);
      this.#relay(target, client);
    });
    await once(server.listen({ host: HOST, port, signal: this.#closed.signal }), "listening");
  }

  /** Stops listening. The connections end with the processes that use them. */
  close(): void {
    this.#closed.abort();
  }

  #relay(from: Socket, to: Socket): void {
    from.on("data", (chunk) => {
      this.bytes += chunk.length;
    });
    from.on("error", () => to.destroy());
    from.pipe(to);
  }
}
