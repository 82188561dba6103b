import { type AnyApi, errorCodes, type RequestInputOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { Handler } from "../../../requests/index.ts";

/** A request from a client that lacks some permissions. */
export interface Case<Api extends AnyApi = AnyApi> {
  readonly api: Api;
  /** Default: the latest version. */
  readonly version?: number;
  /** The denied actions, such as `read topic secret` or `alter cluster`. */
  readonly denied: readonly string[];
  readonly request: RequestInputOf<Api>;
  /** The request that reaches the handler. Default: the handler is not called. */
  readonly handled?: RequestInputOf<Api>;
  /** The handler's response, or a function of its request if the rule adds a filter to that. Default: empty. */
  readonly handlerResponse?: ResponseInputOf<Api> | ((request: never) => ResponseInputOf<Api>);
  readonly response: ResponseInputOf<Api>;
}

export function when<Api extends AnyApi>(api: Api, ...some: readonly Omit<Case<Api>, "api">[]): Case[] {
  return some.map((one) => ({ api, ...one }) as Case);
}

/** Returns a handler that responds as the case says, and adds the data of each request to `requests`. */
export function stubHandler(
  { api, handlerResponse = {} }: Pick<Case, "api" | "handlerResponse">,
  requests: unknown[],
): Handler {
  return {
    api,
    handle(body, _context, respond) {
      requests.push(Object.fromEntries(Object.entries(body).filter(([, value]) => typeof value !== "function")));
      respond(typeof handlerResponse === "function" ? handlerResponse(body as never) : handlerResponse);
    },
  };
}

/** Ids of the two test topics. */
export const OPEN_ID = "1".repeat(32);
export const SECRET_ID = "2".repeat(32);

export const {
  TOPIC_AUTHORIZATION_FAILED: NO_TOPIC,
  GROUP_AUTHORIZATION_FAILED: NO_GROUP,
  CLUSTER_AUTHORIZATION_FAILED: NO_CLUSTER,
  TRANSACTIONAL_ID_AUTHORIZATION_FAILED: NO_TRANSACTION,
} = errorCodes;

export const partition = { partitionIndex: 0 };
export const partitions = [partition];
export const openWithPartitions = { topics: [{ name: "open", partitions }] };
export const bothWithPartitions = { topics: ["secret", "open"].map((name) => ({ name, partitions })) };
export const secretDenied = { topics: [{ name: "secret", partitions: [{ ...partition, errorCode: NO_TOPIC }] }] };
