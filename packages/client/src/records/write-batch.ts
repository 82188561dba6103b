/** The requests of an idempotent producer. */
import { errorCodes, initProducerId, produce, ZERO_UUID } from "@chronik/kafka-protocol";
import { DEDUP_OUTCOMES } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, isRetriableError, withDeadline } from "../cluster.ts";
import { findLeaders, type TopicPartition } from "../topics/partitions.ts";
import { REQUEST_BYTES_USUAL_MAX } from "./produced-batch.ts";
import type { RecordPosition } from "./send-buffer.ts";

export interface ProducerId {
  readonly producerId: number;
  readonly producerEpoch: number;
}

export interface WriteTarget extends TopicPartition {
  /** Null if the leader must be looked up. */
  leader: number | null;
}

type RecordReport = Pick<RecordPosition, "isIgnored" | "jobId">;

export interface WrittenBatch {
  /** -1 if the broker confirmed a retry without repeating the offset. */
  readonly baseOffset: number;
  /** What the broker has reported about single records, by index. */
  readonly reports: ReadonlyMap<number, RecordReport>;
}

/** Default deadline of a write, including all retries. */
export const DELIVERY_MS_MAX = 60_000;
/** How long the leader may wait for its followers. A fraction of the deadline, which leaves time for retries. */
const REPLICATION_MS_MAX = 15_000;
const RESPONSE_MS_MAX = REPLICATION_MS_MAX + 5000;
const TRANSACTION_TIMEOUT_MS = 30_000;
const TOO_LARGE: ReadonlySet<number> = new Set([errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE]);
const NO_REPORTS: ReadonlyMap<number, RecordReport> = new Map();

/** Requests a new producer id, without retries. */
export async function requestProducerId(cluster: Cluster): Promise<ProducerId> {
  const body = { transactionalId: null, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS };
  const response = await cluster.request("any", initProducerId, body);
  cluster.checkResponse(initProducerId, "cannot get a producer id", response);
  return { producerId: response.producerId, producerEpoch: response.producerEpoch };
}

/** The attempts to write one encoded batch. The broker deduplicates them. */
export class BatchWrite {
  /** Whether an attempt has failed in a way that leaves open whether the broker has stored the batch. */
  mayBeWritten = false;
  /** The errors of the records for which the broker has rejected the batch, by index. */
  recordErrors: readonly (readonly [number, ClientError])[] = [];
  readonly #cluster: Cluster;
  readonly #target: WriteTarget;
  readonly #encoded: Uint8Array;

  constructor(cluster: Cluster, target: WriteTarget, encoded: Uint8Array) {
    this.#cluster = cluster;
    this.#target = target;
    this.#encoded = encoded;
  }

  /**
   * Sends the batch to the partition's leader once.
   *
   * @param topicId If it is given and the broker supports ids, another topic with the same name rejects the batch.
   * @throws ClientError
   */
  async attempt(topicId: string = ZERO_UUID): Promise<WrittenBatch> {
    const cluster = this.#cluster;
    const target = this.#target;
    const wasUncertain = this.mayBeWritten;
    const leader = target.leader ?? [...(await findLeaders(cluster, [target])).keys()][0]!;
    target.leader = null;
    const connection = await cluster.connectionTo(leader);
    const partitionData = [{ index: target.partition, records: this.#encoded }];
    const topicData = [{ name: target.topic, topicId, partitionData }];
    const body = { acks: -1, timeoutMs: REPLICATION_MS_MAX, topicData };
    this.mayBeWritten = true;
    // Version 13 and later use topic ids instead of names.
    const versionMax = topicId === ZERO_UUID ? 12 : 13;
    const response = await connection.request(produce, body, { versionMax, timeoutMs: RESPONSE_MS_MAX });
    const { errorCode, errorMessage, baseOffset, recordErrors } = response.responses[0]!.partitionResponses[0]!;
    if (errorCode === errorCodes.NONE || errorCode === errorCodes.DUPLICATE_SEQUENCE_NUMBER) {
      target.leader = leader;
      if (recordErrors.length === 0) return { baseOffset, reports: NO_REPORTS };
      const reports = recordErrors.map((each) => [each.batchIndex, parseReport(each.batchIndexErrorMessage)] as const);
      return { baseOffset, reports: new Map(reports) };
    }
    const errorOf = (message: string | null) => cluster.responseError(produce, target, errorCode, message);
    const error = errorOf(errorMessage);
    if (precedesAppend(error)) this.mayBeWritten = wasUncertain;
    if (error.code === "REFUSED") target.leader = leader;
    this.recordErrors = recordErrors.map((own) => [
      own.batchIndex,
      errorOf(own.batchIndexErrorMessage ?? errorMessage),
    ]);
    throw error;
  }

  /** Whether the broker has probably closed the connection because of the batch's size, so that no retry can help. */
  isOversized(error: unknown): boolean {
    const isDisconnect = error instanceof ClientError && error.code === "UNREACHABLE" && this.mayBeWritten;
    return isDisconnect && this.#encoded.length > REQUEST_BYTES_USUAL_MAX;
  }

  /** Returns the error to report if `error` ends the attempts. */
  explain(error: ClientError): ClientError {
    if (this.isOversized(error)) {
      const bytes = this.#encoded.length;
      const message = `the connection failed, probably because ${bytes} bytes exceed socket.request.max.bytes`;
      return new ClientError(error.code, message, { cause: error });
    }
    if (!this.mayBeWritten || error.code !== "REFUSED" || this.#cluster.isAborted || isTooLarge(error)) return error;
    const message = `${error.message}; the records may have been written`;
    return new ClientError("NOT_NOW", message, {
      cause: error,
      ...(error.kafkaCode !== null && { kafkaCode: error.kafkaCode }),
    });
  }
}

/** Parses `ignored`, `ignored <job id>` or `added <job id>`. The id can contain spaces. */
function parseReport(message: string | null): RecordReport {
  const [outcome, ...id] = (message ?? "").split(" ");
  const isIgnored = outcome === DEDUP_OUTCOMES.ignored;
  const hasId = id.length > 0 && (isIgnored || outcome === DEDUP_OUTCOMES.added);
  return hasId ? { isIgnored, jobId: id.join(" ") } : { isIgnored };
}

/** Whether a broker returns this error only for a batch that it has not appended, or has deleted with its topic. */
function precedesAppend({ code, kafkaCode }: ClientError): boolean {
  if (code === "REFUSED") return kafkaCode !== errorCodes.UNKNOWN_SERVER_ERROR;
  const isUnknown = kafkaCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION || kafkaCode === errorCodes.UNKNOWN_TOPIC_ID;
  return isUnknown || kafkaCode === errorCodes.NOT_ENOUGH_REPLICAS;
}

/** Retries the same batch until it is acknowledged, and returns its base offset. */
export async function writeBatch(cluster: Cluster, target: WriteTarget, encoded: Uint8Array): Promise<number> {
  const write = new BatchWrite(cluster, target, encoded);
  const isRetriable = (error: unknown) => isRetriableError(error) && !write.isOversized(error);
  try {
    return (await withDeadline(DELIVERY_MS_MAX, () => write.attempt(), isRetriable)).baseOffset;
  } catch (error) {
    throw error instanceof ClientError ? write.explain(error) : error;
  }
}

export function isTooLarge(error: unknown): boolean {
  return error instanceof ClientError && TOO_LARGE.has(error.kafkaCode ?? 0);
}
