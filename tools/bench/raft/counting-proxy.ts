import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

const HOST = "127.0.0.1";

/** Forwards loopback ports to others, and counts the bytes in both directions. */
export class CountingProxy implements Disposable {
  bytes = 0;
  readonly #closed = new AbortController();

  /** Returns the port whose connections go to `targetPort`. */
  async forward(targetPort: number): Promise<number> {
    const server = createServer({ noDelay: true }, (client) => {
      const target = connect({ host: HOST, port: targetPort, noDelay: true });
      this.#relay(client, target);
      this.#relay(target, client);
    });
    await once(server.listen({ host: HOST, port: 0, signal: this.#closed.signal }), "listening");
    return (server.address() as AddressInfo).port;
  }

  /** Stops listening. The connections end with the processes that use them. */
  [Symbol.dispose](): void {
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
