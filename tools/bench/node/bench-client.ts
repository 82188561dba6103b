import type { BrokerNode, ClientSession } from "@chronik/broker";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { decodeResponse, encodeRequest } from "../../../packages/chaos-cli/src/wire.ts";

/** An in-process connection with one request in flight at a time. */
export class BenchClient {
  readonly #session: ClientSession;
  #onResponse: (frame: readonly Uint8Array[]) => void = () => {};

  constructor(broker: BrokerNode) {
    this.#session = broker.accept({
      listener: "PLAINTEXT",
      clientHost: "/127.0.0.1",
      zeroCopy: true,
      write: (chunks) => {
        this.#onResponse(chunks);
        return true;
      },
      pause: () => {},
      resume: () => {},
      close: (reason) => {
        throw new Error(`the node closed the connection: ${reason}`);
      },
    });
  }

  /** The request buffer may be reused once the response has arrived. */
  send(request: Uint8Array, onResponse: (chunks: readonly Uint8Array[]) => void): void {
    this.#onResponse = onResponse;
    this.#session.data(request);
  }

  async request<Api extends AnyApi>(api: Api, version: number, body: RequestInputOf<Api>): Promise<ResponseOf<Api>> {
    const { promise, resolve } = Promise.withResolvers<Buffer>();
    // Copied at once, because the node may reuse the chunks.
    this.send(encodeRequest({ api, version }, body), (chunks) => resolve(Buffer.concat(chunks)));
    return decodeResponse({ api, version }, (await promise).subarray(4));
  }
}
