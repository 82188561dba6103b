import {
  errorCodes,
  isTransactionalBatch,
  produce,
  type RecordRules,
  type RecordsReport,
  type RequestOf,
  type ResponseInputOf,
} from "@chronik/kafka-protocol";
import type { AddPartitions } from "../coordinator/delivery/ports.ts";
import { isCoordinatorTopic } from "../metadata/internal-topics.ts";
import { BatchIntake } from "../partition/batch-intake.ts";
import type { Partition } from "../partition/partition.ts";
import { acceptBatch, type FramedBatch, frameProducedBatch, type RejectedBatch } from "../partition/produced-batch.ts";
import { TurnQueue } from "../partition/turn-queue.ts";
import type { Verification } from "../partition/verifications.ts";
import type { RequestContext } from "../ports.ts";
import { type ElementOf, type Handler, handler, type Mutable, type Respond } from "./handler.ts";
import { LeaderHints } from "./leader-hint.ts";
import { findLed, findTopic } from "./partition-lookup.ts";
import { ProducedTransactions } from "./produced-transactions.ts";
import { RecordedProduce } from "./recorded-produce.ts";
import type { Services } from "./services.ts";

type Request = RequestOf<typeof produce>;
type Response = ResponseInputOf<typeof produce>;
type TopicName = Pick<Request["topicData"][number], "name" | "topicId">;
type PartitionData = Pick<Request["topicData"][number]["partitionData"][number], "index" | "records">;
type PartitionResponse = Mutable<ElementOf<ElementOf<Response["responses"]>["partitionResponses"]>>;

const ACKS_ALL = -1;
/** Timestamps in a batch header are 64-bit integers. */
const TIMESTAMP_LIMIT = 2 ** 63;
/** The first version that can return the current leader (KIP-951). */
const LEADER_HINT_VERSION = 10;
const TOPIC_ID_VERSION = 13;
/** The first version that supports zstd (KIP-110). */
const ZSTD_VERSION = 7;
/** Bytes accepted per event loop turn across all requests. Validating and appending them takes about 5 ms. */
const BYTES_PER_TURN = 4 * 1024 * 1024;

/** A request and the services that process it. */
interface ProduceContext {
  readonly services: Services;
  readonly intake: BatchIntake;
  readonly turns: TurnQueue;
  readonly transactions: ProducedTransactions;
  readonly request: Request;
  readonly context: RequestContext;
  /** Null unless the request is sampled for tracing. */
  readonly trace: RecordedProduce | null;
}

/** Callbacks for a request's progress. */
interface Listener {
  /** Called when all partitions have a result. */
  readonly respond: (response: ResponseInputOf<typeof produce>) => void;
  /** Called when all batches are appended or rejected. */
  readonly taken?: () => void;
}

interface ReadBatch {
  readonly framed: FramedBatch;
  readonly report: RecordsReport;
  /** Set for a batch that opens a transaction in its partition. */
  readonly verification: Verification | null;
}

/**
 * One in-flight Produce request. Each batch is framed, admitted to its transaction, recompressed if necessary,
 * validated and appended. Any step may be asynchronous, so counters track the unfinished partitions.
 */
class ProduceRequest {
  readonly #services: Services;
  readonly #intake: BatchIntake;
  readonly #turns: TurnQueue;
  readonly #transactions: ProducedTransactions;
  readonly #request: Request;
  readonly #context: RequestContext;
  readonly #trace: RecordedProduce | null;
  readonly #listener: Listener;
  readonly #hints: LeaderHints;
  readonly #response: { responses: { name: string; topicId: string; partitionResponses: PartitionResponse[] }[] };
  /** Number of unfinished partitions, plus one until {@link run} has started them all. */
  #open = 1;
  /** The same count for batches that are not yet appended or rejected. */
  #reading = 1;
  /** Header of the first transactional batch. */
  #producer: FramedBatch["header"] | null = null;

  constructor({ services, intake, turns, transactions, request, context, trace }: ProduceContext, listener: Listener) {
    this.#services = services;
    this.#intake = intake;
    this.#turns = turns;
    this.#transactions = transactions;
    this.#request = request;
    this.#context = context;
    this.#trace = trace;
    this.#listener = listener;
    this.#hints = new LeaderHints(services.image(), context.listener);
    this.#response = { responses: [] };
  }

  run(): void {
    for (const topic of this.#request.topicData) {
      const partitionResponses: PartitionResponse[] = [];
      this.#response.responses.push({ name: topic.name, topicId: topic.topicId, partitionResponses });
      for (const data of topic.partitionData) {
        const response: PartitionResponse = { index: data.index, errorCode: errorCodes.NONE, baseOffset: -1 };
        partitionResponses.push(response);
        const sizeBytes = data.records?.byteLength ?? 0;
        if (this.#turns.admits(sizeBytes)) this.#produce(topic, data, response);
        else this.#produceLater(topic, data, response);
      }
    }
    this.#finishOne();
    this.#readOne();
  }

  #produceLater(topic: TopicName, data: PartitionData, response: PartitionResponse): void {
    this.#open++;
    this.#reading++;
    this.#turns.add(data.records?.byteLength ?? 0, () => {
      this.#produce(topic, data, response);
      this.#finishOne();
      this.#readOne();
    });
  }

  #produce(topic: TopicName, { index, records }: PartitionData, response: PartitionResponse): void {
    const { acks } = this.#request;
    if (acks !== ACKS_ALL && acks !== 0 && acks !== 1) return fail(response, errorCodes.INVALID_REQUIRED_ACKS);
    const image = this.#services.image();
    const byId = this.#context.apiVersion >= TOPIC_ID_VERSION;
    const found = findTopic(image, byId ? { topicId: topic.topicId } : { name: topic.name });
    if ("name" in found && isCoordinatorTopic(found.name)) return fail(response, errorCodes.INVALID_TOPIC_EXCEPTION);
    const led = findLed(this.#services, found, { partition: index });
    if ("error" in led) {
      if (this.#context.apiVersion >= LEADER_HINT_VERSION && led.image !== null) {
        response.currentLeader = this.#hints.hint(led.image);
      }
      return fail(response, led.error);
    }
    const { partition } = led;
    if (!this.#intake.awaitsVerification(partition, records)) return this.#take(partition, records, response);
    this.#open++;
    this.#reading++;
    this.#intake.verify(partition, records, (isIntact) => {
      this.#take(partition, records, response, isIntact);
      this.#finishOne();
      this.#readOne();
    });
  }

  #take(partition: Partition, records: Uint8Array | null, response: PartitionResponse, isIntact?: boolean): void {
    const { maxMessageBytes: bytesMax, segmentBytes: segmentBytesMax, logAppendTime } = partition.config;
    const zstd = this.#context.apiVersion >= ZSTD_VERSION;
    const framed = frameProducedBatch(records, { bytesMax, segmentBytesMax, zstd, logAppendTime, isIntact });
    if (framed.kind === "refused") return reject(response, framed);
    this.#open++;
    this.#reading++;
    if (isTransactionalBatch(framed.header.attributes)) this.#admit(partition, framed, response);
    else this.#compress(partition, framed, response, null);
  }

  /** Admits a transactional batch, which may need verification by its coordinator. */
  #admit(partition: Partition, framed: FramedBatch, response: PartitionResponse): void {
    const { header } = framed;
    const { transactionalId } = this.#request;
    if (transactionalId === null) return this.#drop(response, errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    this.#producer ??= header;
    if (header.producerId !== this.#producer.producerId || header.producerEpoch !== this.#producer.producerEpoch) {
      const message = "the request has transactional batches of more than one producer";
      return this.#drop(response, errorCodes.INVALID_PRODUCER_ID_MAPPING, message);
    }
    const { apiVersion } = this.#context;
    this.#transactions.admit({ partition, header, transactionalId, apiVersion }, (admission) => {
      if (admission.kind === "refused") this.#drop(response, admission.error, admission.message);
      else this.#compress(partition, framed, response, admission.verification);
    });
  }

  /** Rejects a batch that is already counted as unfinished. */
  #drop(response: PartitionResponse, error: number, message: string | null = null): void {
    fail(response, error, message);
    this.#finishOne();
    this.#readOne();
  }

  #compress(
    partition: Partition,
    framed: FramedBatch,
    response: PartitionResponse,
    verification: Verification | null,
  ): void {
    const { recompression } = this.#intake;
    if (!recompression.concerns(partition, framed)) return this.#read(partition, framed, response, verification);
    recompression.run(partition, framed, (recompressed) => {
      if (recompressed.kind === "framed") return this.#read(partition, recompressed, response, verification);
      reject(response, recompressed);
      this.#finishOne();
      this.#readOne();
    });
  }

  #read(
    partition: Partition,
    framed: FramedBatch,
    response: PartitionResponse,
    verification: Verification | null,
  ): void {
    const rules = recordRules(partition, this.#services.ports.clock.nowMs());
    this.#intake.read(partition, framed, rules, (report) => {
      this.#append(partition, { framed, report, verification }, response);
      this.#readOne();
    });
  }

  #append(partition: Partition, { framed, report, verification }: ReadBatch, response: PartitionResponse): void {
    const { clock } = this.#services.ports;
    const checked = acceptBatch(framed, report, partition.config.logAppendTime ? clock.nowMs() : null);
    if (checked.kind === "refused") {
      reject(response, checked);
      return this.#finishOne();
    }
    const { acks, timeoutMs } = this.#request;
    const wait = {
      acks: acks === ACKS_ALL ? ("all" as const) : ("leader" as const),
      deadlineMs: clock.monotonicMs() + Math.max(0, timeoutMs),
    };
    const batch = verification === null ? checked.batch : { ...checked.batch, verification };
    // The append may be acknowledged synchronously; hold the response until the fields below are set.
    this.#open++;
    const outcome = partition.append(batch, wait, (error) => {
      if (error !== errorCodes.NONE) fail(response, error);
      this.#finishOne();
    });
    // Also set on rejection: after UNKNOWN_PRODUCER_ID the Java client needs it to start a new epoch.
    response.logStartOffset = partition.replica.logStartOffset;
    partition.traffic.produced++;
    if (outcome.kind === "refused") {
      partition.traffic.produceFailures++;
      fail(response, outcome.error);
      this.#finishOne();
    } else {
      response.baseOffset = outcome.baseOffset;
      response.logAppendTimeMs = checked.appendTimeMs;
    }
    if (outcome.kind === "appended") {
      this.#services.stats.recordsIn += checked.batch.recordCount;
      this.#services.stats.bytesIn += checked.batch.bytes.byteLength;
      partition.traffic.recordsIn += checked.batch.recordCount;
      partition.traffic.bytesIn += checked.batch.bytes.byteLength;
      this.#trace?.appended(partition, checked.batch, outcome.endOffset);
    }
    this.#finishOne();
  }

  #finishOne(): void {
    if (--this.#open > 0) return;
    this.#listener.respond({ ...this.#response, nodeEndpoints: this.#hints.endpoints() });
  }

  #readOne(): void {
    if (--this.#reading === 0) this.#listener.taken?.();
  }
}

/**
 * Produce (key 0).
 *
 * Behavior: each partition's batch is validated, appended and acknowledged independently. acks=all responds when the
 * high watermark covers the batch and the ISR has `min.insync.replicas` members; acks=1 when the batch is durable on
 * the leader. acks=0 gets no response, so an error closes the connection. A transaction's first batch in a partition is
 * verified with the transaction coordinator (KIP-890).
 *
 * Version notes: as in Kafka, v0 to v2 are advertised but rejected, because librdkafka disables compression without
 * them (KAFKA-18659). zstd needs v7. From v10 on NOT_LEADER_OR_FOLLOWER names the new leader (KIP-951). From v12 on the
 * leader adds partitions to the transaction for the client. v13 uses topic ids.
 */
export function produceHandler(services: Services, coordinators: AddPartitions): Handler<typeof produce> {
  const intake = new BatchIntake(services.ports);
  const turns = new TurnQueue(services.ports.timers, BYTES_PER_TURN);
  const transactions = new ProducedTransactions(services, coordinators);
  const tracer = services.ports.produceTracer;
  return handler(produce, (request, context, respond) => {
    services.stats.produceRequests++;
    const trace = tracer?.wants() === true ? new RecordedProduce(tracer, services.ports.clock, request, context) : null;
    const produceContext = { services, intake, turns, transactions, request, context, trace };
    const send = trace === null ? respond : trace.noting(respond);
    if (request.acks === 0) return produceWithoutResponse(produceContext, send);
    new ProduceRequest(produceContext, { respond: send }).run();
  });
}

function produceWithoutResponse(produceContext: ProduceContext, respond: Respond<typeof produce>): void {
  new ProduceRequest(produceContext, {
    respond: (response) => {
      const partitions = response?.responses?.flatMap((topic) => topic.partitionResponses ?? []) ?? [];
      const failed = partitions.find((partition) => partition.errorCode !== errorCodes.NONE);
      if (failed !== undefined)
        produceContext.context.close(`produce with acks=0 failed with error ${failed.errorCode}`);
    },
    // Do not wait for durability.
    taken: () => respond(null),
  }).run();
}

/** Returns the topic's validation rules for records that arrive now. */
function recordRules({ config }: Partition, nowMs: number): RecordRules {
  const { logAppendTime, timestampAfterMaxMs = Infinity, timestampBeforeMaxMs = Infinity, compaction } = config;
  return {
    timestampMin: logAppendTime ? -Infinity : Math.max(nowMs - timestampBeforeMaxMs, -TIMESTAMP_LIMIT),
    timestampMax: logAppendTime ? Infinity : Math.min(nowMs + timestampAfterMaxMs, TIMESTAMP_LIMIT),
    keysNeeded: compaction !== null,
  };
}

function reject(response: PartitionResponse, { error, message, records }: RejectedBatch): void {
  response.recordErrors = records.map((record) => ({
    batchIndex: record.index,
    batchIndexErrorMessage: record.message,
  }));
  fail(response, error, message);
}

function fail(response: PartitionResponse, errorCode: number, message: string | null = null): void {
  response.errorCode = errorCode;
  response.errorMessage = message;
  response.baseOffset = -1;
}
