import type { Address } from "@chronik/common";
import { type AnyApi, errorInfo, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { type SendRequest, sendRequest } from "./send-request.ts";

/** Sends requests at the newest version to the first reachable node. */
export class AdminClient {
  readonly #servers: readonly Address[];
  readonly #send: SendRequest;

  constructor(servers: readonly Address[], send: SendRequest = sendRequest) {
    this.#servers = servers;
    this.#send = send;
  }

  async ask<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>): Promise<ResponseOf<Api>> {
    let failure: unknown;
    for (const server of this.#servers) {
      try {
        return await this.#send(server, api, body);
      } catch (error) {
        if ((error as { code?: unknown }).code !== "ECONNREFUSED") throw error;
        failure = error;
      }
    }
    throw failure;
  }
}

export function expectSuccess({ errorCode }: { readonly errorCode: number }): void {
  if (errorCode !== 0) throw new Error(errorInfo(errorCode)?.name ?? `error ${errorCode}`);
}
