import type { AnyApi, RequestInputOf, RequestOf, ResponseOf } from "@chronik/kafka-protocol";
import type { Handler } from "../../requests/dispatch/handler.ts";
import { type Box, box } from "./box.ts";

/** Calls a handler, passing the request and the response through their codecs at one version. */
export function call<Api extends AnyApi>(
  handler: Handler<Api>,
  apiVersion: number,
  request: RequestInputOf<Api>,
  clientId: string | null = "client",
): Box<ResponseOf<Api>> {
  const { api } = handler;
  const decoded = api.request.decode(api.request.encode(request, apiVersion), apiVersion) as RequestOf<Api>;
  const origin = { principal: "User:ANONYMOUS", clientHost: "/127.0.0.1", listener: "PLAINTEXT" };
  const context = { ...origin, apiVersion, clientId, close: () => undefined };
  return box((respond) => {
    handler.handle(decoded, context, (response) => {
      if (response === null) throw new Error(`${api.name} has no response`);
      respond(api.response.decode(api.response.encode(response, apiVersion), apiVersion) as ResponseOf<Api>);
    });
  });
}

/** Returns all versions that a handler supports. */
export function versionsOf<Api extends AnyApi>({ api }: Handler<Api>): number[] {
  const { versionMin, versionMax } = api;
  return Array.from({ length: versionMax - versionMin + 1 }, (_, i) => versionMin + i);
}
