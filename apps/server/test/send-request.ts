import { connect } from "node:net";
import { Connection, PLAINTEXT, scram } from "@chronik/client";
import type { Address } from "@chronik/common";
import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";

const RESPONSE_MS_MAX = 30_000;

export type SendRequest = <Api extends AnyApi>(
  address: Address,
  api: Api,
  body: RequestInputOf<Api>,
) => Promise<ResponseOf<Api>>;

/** Returns a function like {@link sendRequest} whose connections authenticate with SCRAM. */
export function sendAs(username: string, password: string): SendRequest {
  const settings = { ...PLAINTEXT, sasl: scram({ mechanism: "SCRAM-SHA-256", username, password }) };
  return async (address, api, body) => {
    const connection = await Connection.open(address, settings).catch((error: Error) => {
      // The socket's error tells the caller whether to try another node.
      throw error.cause ?? error;
    });
    return connection.request(api, body).finally(() => connection.close());
  };
}

/** Sends one request on a new connection. */
export function sendRequest<Api extends AnyApi>(
  { host, port }: Address,
  api: Api,
  body: RequestInputOf<Api>,
  version = api.versionMax,
): Promise<ResponseOf<Api>> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, host);
    let received = Buffer.alloc(0);
    socket.setTimeout(RESPONSE_MS_MAX, () => socket.destroy(new Error(`no response within ${RESPONSE_MS_MAX} ms`)));
    socket.on("error", reject);
    socket.on("close", () => reject(new Error("the node closed the connection")));
    socket.on("data", (bytes: Buffer) => {
      received = Buffer.concat([received, bytes]);
      if (received.length < 4 || received.length < 4 + received.readInt32BE(0)) return;
      resolve(decodeResponse({ api, version, frame: received.subarray(4) }).body as ResponseOf<Api>);
      socket.destroy();
    });
    const frames = encodeRequest({ api, version, correlationId: 1, clientId: "test", body: body as never });
    for (const chunk of frames) socket.write(chunk.slice());
  });
}
