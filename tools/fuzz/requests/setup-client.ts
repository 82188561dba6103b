import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { Connection } from "./connection.ts";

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
    const response = await connection.request(api, body, { version, waitMs: SETUP_WAIT_MS });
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
