import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { ClientSession, SaslProvider } from "../ports.ts";
import { RecordingConnection } from "./recording-connection.ts";
import type { SimNode } from "./sim-node.ts";

/** A persistent client connection to a simulated node. */
export class SimConnection {
  readonly #sim: SimNode;
  readonly #session: ClientSession;
  readonly #connection: RecordingConnection;
  #sent = 0;

  constructor(sim: SimNode, options: { readonly sasl?: SaslProvider } = {}) {
    this.#sim = sim;
    this.#connection = new RecordingConnection(options);
    this.#session = sim.node.accept(this.#connection);
  }

  /** Null while it is open. */
  get closeReason(): string | null {
    return this.#connection.closeReason;
  }

  /** Sends a request. Returns a function that gets the response, or undefined until it has arrived. */
  send<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version: number): () => ResponseOf<Api> | undefined {
    const index = this.#sent++;
    const chunks = encodeRequest({ api, version, correlationId: index, clientId: "sim", body: body as never });
    for (const chunk of chunks) this.#session.data(chunk.slice());
    return () => {
      const frame = this.#connection.frames()[index];
      return frame && (decodeResponse({ api, version, frame }).body as ResponseOf<Api>);
    };
  }

  ask<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version: number): ResponseOf<Api> {
    const response = this.send(api, body, version);
    this.#sim.until(() => response() !== undefined);
    return response()!;
  }

  /** Sends a frame without a header. Returns a function that gets the raw response. */
  sendBytes(frame: Uint8Array): () => Uint8Array | undefined {
    const index = this.#sent++;
    const length = new Uint8Array(4);
    new DataView(length.buffer).setInt32(0, frame.byteLength);
    this.#session.data(length);
    this.#session.data(frame);
    return () => this.#connection.frames()[index];
  }

  close(): void {
    this.#session.closed();
  }
}
