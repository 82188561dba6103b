import { connect, type Socket } from "node:net";
import { RequestPipeline } from "@chronik/common/wire";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";

const IDLE_MS_MAX = 120_000;

/** A connection to a broker on this machine. It reads from its socket only while a caller waits for a response. */
export class SocketClient implements Disposable {
  readonly #socket: Socket;
  readonly #reads: AsyncIterator<Buffer>;
  readonly #pipeline = new RequestPipeline("test", (chunks) => this.#socket.write(Buffer.concat(chunks)));

  constructor(port: number) {
    this.#socket = connect(port, "127.0.0.1");
    this.#socket.setTimeout(IDLE_MS_MAX, () => this.#socket.destroy(new Error(`no response within ${IDLE_MS_MAX} ms`)));
    this.#reads = this.#socket[Symbol.asyncIterator]();
  }

  /** Sends a request, and returns a function that reads its response. */
  send<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version: number): () => Promise<ResponseOf<Api>> {
    const responses: ResponseOf<Api>[] = [];
    this.#pipeline.send(api, body, version, (response) => responses.push(response));
    return async () => {
      while (responses.length === 0) {
        const { done, value } = await this.#reads.next();
        if (done) throw new Error(`the broker closed the connection without a response to ${api.name}`);
        this.#pipeline.receive(value);
      }
      return responses[0]!;
    };
  }

  /** Sends a request and reads its response. */
  ask<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version = api.versionMax): Promise<ResponseOf<Api>> {
    return this.send(api, body, version)();
  }

  [Symbol.dispose](): void {
    this.#socket.destroy();
  }
}
