import { type ClientSettings, Connection, PLAINTEXT, scram } from "@chronik/client";
import type { Address } from "@chronik/common";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";

/** Sends one request on a new connection, by default in the newest version. */
export type SendRequest = <Api extends AnyApi>(
  address: Address,
  api: Api,
  body: RequestInputOf<Api>,
  version?: number,
) => Promise<ResponseOf<Api>>;

export const sendRequest: SendRequest = senderWith(PLAINTEXT);

/** Returns a function like {@link sendRequest} whose connections authenticate with SCRAM. */
export function sendAs(username: string, password: string): SendRequest {
  return senderWith({ ...PLAINTEXT, sasl: scram({ mechanism: "SCRAM-SHA-256", username, password }) });
}

function senderWith(settings: ClientSettings): SendRequest {
  return async (address, api, body, version = api.versionMax) => {
    const connection = await Connection.open(address, { ...settings, clientId: "test" }).catch((error: Error) => {
      // The socket's error tells the caller whether to try another node.
      throw error.cause ?? error;
    });
    return connection
      .request(api, body, { versionMin: version, versionMax: version })
      .finally(() => connection.close());
  };
}
