/** The requests of an idempotent producer. */
import { errorCodes, initProducerId, produce } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withRetries } from "../cluster.ts";
import { findLeaders, type TopicPartition } from "../topics/partitions.ts";
import { REQUEST_BYTES_USUAL_MAX } from "./produced-batch.ts";

export interface ProducerId {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface WriteTarget extends TopicPartition {
  /** Null if the leader must be looked up. */
  leader: number | null;
}

const REQUEST_TIMEOUT_MS = 30_000;
const DELIVERY_MS_MAX = 60_000;
const TOO_LARGE: ReadonlySet<number> = new Set([errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE]);

export function newProducerId(cluster: Cluster): Promise<ProducerId> {
  return withRetries(async () => {
    const response = await cluster.request("any", initProducerId, {
      transactionalId: null,
      transactionTimeoutMs: REQUEST_TIMEOUT_MS,
    });
    cluster.checkResponse(initProducerId, "cannot get a producer id", response);
    return response;
  });
}

/** Retries the same batch until it is acknowledged, and returns its base offset. The broker deduplicates retries. */
export function writeBatch(cluster: Cluster, target: WriteTarget, encoded: Uint8Array): Promise<number> {
  const body = {
    acks: -1,
    timeoutMs: REQUEST_TIMEOUT_MS,
    topicData: [{ name: target.topic, partitionData: [{ index: target.partition, records: encoded }] }],
  };
  const attempt = async () => {
    const leader = target.leader ?? [...(await findLeaders(cluster, [target])).keys()][0]!;
    target.leader = null;
    // Version 13 and later use topic ids instead of names.
    const response = await cluster.request(leader, produce, body, {
      versionMax: 12,
      timeoutMs: 2 * REQUEST_TIMEOUT_MS,
    });
    const { errorCode, errorMessage, baseOffset } = response.responses[0]!.partitionResponses[0]!;
    if (errorCode === errorCodes.NONE || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER) {
      target.leader = leader;
      return baseOffset;
    }
    throw cluster.responseError(produce, target, errorCode, errorMessage);
  };
  const isRetriable = (error: unknown) => {
    const isDisconnect = error instanceof ClientError && error.code === "UNREACHABLE";
    if (!isDisconnect || encoded.length <= REQUEST_BYTES_USUAL_MAX) return isRetriableError(error);
    const message = `the connection failed, probably because ${encoded.length} bytes exceed socket.request.max.bytes`;
    throw new ClientError(error.code, message, { cause: error });
  };
  return withRetries(attempt, { timeoutMs: DELIVERY_MS_MAX, isRetriable });
}

export function isTooLarge(error: unknown): boolean {
  return error instanceof ClientError && TOO_LARGE.has(error.kafkaCode ?? 0);
}
