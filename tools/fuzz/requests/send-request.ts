import {
  type AnyApi,
  decodeResponse,
  encodeRequest,
  type RequestInputOf,
  type ResponseOf,
} from "@chronik/kafka-protocol";
import type { Connection } from "./connection.ts";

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
  const response = await connection.ask(Buffer.concat(chunks).subarray(4), waitMs);
  if (response === null || response === "silent") return response;
  return decodeResponse({ api, version, frame: response }).body as ResponseOf<Api>;
}
