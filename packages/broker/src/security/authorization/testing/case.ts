import { type AnyApi, errorCodes, type RequestInputOf, type ResponseInputOf } from "@chronik/kafka-protocol";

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
  /** The handler's response. Default: empty. */
  readonly handlerResponse?: ResponseInputOf<Api>;
  readonly response: ResponseInputOf<Api>;
}

export function when<Api extends AnyApi>(api: Api, ...some: readonly Omit<Case<Api>, "api">[]): Case[] {
  return some.map((one) => ({ api, ...one }) as Case);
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
