import type { AnyApi, RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type { RequestContext } from "../../ports.ts";

/** Accepts a response, or null for a request that gets none: it has acks=0, or its connection has closed. */
export type Respond<Api extends AnyApi> = (response: ResponseInputOf<Api> | null) => void;

/**
 * The handler of one Kafka API. It calls `respond` exactly once, possibly later and out of order; the session restores
 * request order. It must do so even if the connection has closed, because the request is charged to the request pool
 * until then. An exception closes the connection, so any error that a client can cause must be an error code in the
 * response.
 */
export interface Handler<Api extends AnyApi = AnyApi> {
  /** All versions of the API are supported. */
  readonly api: Api;
  handle(request: RequestOf<Api>, context: RequestContext, respond: Respond<Api>): void;
}

export function handler<Api extends AnyApi>(api: Api, handle: Handler<Api>["handle"]): Handler<Api> {
  return { api, handle };
}

/** The element type of a list in a request or response. */
export type ElementOf<List> = NonNullable<List> extends readonly (infer Element)[] ? Element : never;

/** A part of a response under construction. */
export type Mutable<Part> = { -readonly [Name in keyof Part]: Part[Name] };
