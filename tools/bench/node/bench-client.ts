import type { BrokerNode, ClientSession } from "@chronik/broker";
import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";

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

  request<Api extends AnyApi>(api: Api, version: number, body: RequestInputOf<Api>): Promise<ResponseOf<Api>> {
    return new Promise((resolve) =>
      this.send(encoded(api, version, body), (chunks) => resolve(decoded(api, version, chunks))),
    );
  }
}

export function encoded<Api extends AnyApi>(api: Api, version: number, body: RequestInputOf<Api>): Uint8Array {
  return new Uint8Array(
    Buffer.concat(encodeRequest({ api, version, correlationId: 1, clientId: "bench", body: body as never })),
  );
}

export function decoded<Api extends AnyApi>(api: Api, version: number, chunks: readonly Uint8Array[]): ResponseOf<Api> {
  const frame = new Uint8Array(Buffer.concat(chunks).subarray(4));
  return decodeResponse({ api, version, frame }).body as ResponseOf<Api>;
}
