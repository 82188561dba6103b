import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import { Connection } from "./connection.ts";

/** Sends a well-formed request. Returns null if the node closes the connection, or "silent" on timeout. */
export async function sendRequest<Api extends AnyApi>(
  connection: Connection,
  {
    api,
    version,
    body,
    waitMs,
  }: { readonly api: Api; readonly version: number; readonly body: RequestInputOf<Api>; readonly waitMs: number },
): Promise<ResponseOf<Api> | null | "silent"> {
  const chunks = encodeRequest({ api, version, correlationId: 1, clientId: "steady", body: body as never });
  const response = await connection.exchange(Buffer.concat(chunks).subarray(4), waitMs);
  if (response === null || response === "silent") return response;
  return decodeResponse({ api, version, frame: response }).body as ResponseOf<Api>;
}

export const SETUP_WAIT_MS = 2000;

/** Sends the requests that prepare state for fuzzed ones. Those may interfere, so any response is accepted. */
export class SetupClient {
  #connection: Connection;
  readonly #port: number;

  constructor(port: number) {
    this.#port = port;
    this.#connection = new Connection(port);
  }

  /** Returns null if the connection closes, or closes it after a timeout. */
  async request<Api extends AnyApi>(
    api: Api,
    body: RequestInputOf<Api>,
    version: number,
    connection = this.#openConnection(),
  ): Promise<ResponseOf<Api> | null> {
    const response = await sendRequest(connection, { api, version, body, waitMs: SETUP_WAIT_MS });
    if (response !== "silent") return response;
    connection.close();
    return null;
  }

  close(): void {
    this.#connection.close();
  }

  #openConnection(): Connection {
    if (this.#connection.isClosed) this.#connection = new Connection(this.#port);
    return this.#connection;
  }
}
