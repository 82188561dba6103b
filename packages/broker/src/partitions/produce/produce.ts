import {
  errorCodes,
  errorInfo,
  isTransactionalBatch,
  produce,
  type RecordRules,
  type RequestOf,
  type ResponseInputOf,
  stampTimestamps,
} from "@chronik/kafka-protocol";
import { TurnBudget } from "@chronik/wal/internal";
import { awaitsReplicas, isCoordinatorTopic, LEVELS, mirrorViolation } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import {
  type ElementOf,
  type Handler,
  handler,
  type Mutable,
  type Respond,
  SCHEDULING_HEADERS,
} from "../../requests/index.ts";
import { LeaderHints } from "../leader-hint.ts";
import { findLed, findTopic } from "../partition-lookup.ts";
import type { AppendWait } from "../replica/append/append-waiters.ts";
import { BatchIntake } from "../replica/append/batch-intake.ts";
import {
  acceptBatch,
  type FramedBatch,
  frameProducedBatch,
  type IntakeReport,
  type RejectedBatch,
  rejected,
  type SizeLimitsOf,
} from "../replica/append/produced-batch.ts";
import type { LeaderBatch } from "../replica/log/replica-state.ts";
import type { Partition } from "../replica/partition.ts";
import type { Verification } from "../replica/transactions/verifications.ts";
import type { PartitionServices } from "../services.ts";
import type { AddPartitions, ConvertedBatch, Forwarding, ScheduleIntake } from "./ports.ts";
import { ADDS_PARTITIONS_VERSION, ProducedTransactions } from "./produced-transactions.ts";
import { readSequence } from "./recent-rejections.ts";
import { RecordedProduce } from "./recorded-produce.ts";
import { isForRegistry, passToRegistry } from "./schema-records.ts";

type Request = RequestOf<typeof produce>;
type Response = ResponseInputOf<typeof produce>;
type TopicName = Pick<Request["topicData"][number], "name" | "topicId">;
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

const NOT_A_SCHEDULE_TOPIC = {
  names: SCHEDULING_HEADERS,
  advice: "it is not a schedule topic; if it was meant to be one, delete it and create it with chronik.schedule.target",
};

/** A request and the services that process it. */
interface ProduceContext {
  readonly services: PartitionServices;
  readonly intake: BatchIntake;
  readonly turns: TurnBudget;
  readonly transactions: ProducedTransactions;
  readonly schedules: ScheduleIntake | undefined;
  readonly request: Request;
  readonly context: RequestContext;
  /** Null unless the request is sampled for tracing. */
  readonly trace: RecordedProduce | null;
  /** Null if the client follows the moves of leaders itself. */
  readonly forwarding: Forwarding | null;
}

interface ProduceOptions {
  /** Default: the topic's own limits. */
  readonly limitsOf?: SizeLimitsOf;
  /** Set for the requests of clients. */
  readonly schedules?: ScheduleIntake | undefined;
  /** Default: nothing is forwarded. */
  readonly beginForwarding?: (request: Request, context: RequestContext) => Forwarding | null;
}

/** Callbacks for a request's progress. Each is called once. */
interface Listener {
  /** Called when all partitions have a result. */
  readonly respond: (response: Response) => void;
  /** Called when all batches are appended or rejected. */
  readonly taken?: () => void;
}

/** One partition of a request. */
interface Write {
  readonly topic: TopicName;
  readonly index: number;
  records: Uint8Array | null;
  readonly response: PartitionResponse;
  /** Set once the batch is framed, because `records` may be reused before the acknowledgment fails. */
  header: FramedBatch["header"] | null;
  /** Whether the batch is appended or rejected. */
  isTaken: boolean;
  /** Whether the batch is in the log and its acknowledgment is outstanding. */
  awaitsAck: boolean;
  /** Ends the accounting of a recompressed batch. */
  release?: (() => void) | undefined;
}

interface ReadBatch {
  readonly framed: FramedBatch;
  readonly report: IntakeReport;
  /** Set for a batch that opens a transaction in its partition. */
  readonly verification: Verification | null;
  readonly onAppend?: ConvertedBatch["onAppend"];
}

/**
 * One in-flight Produce request. Each batch is framed, admitted to its transaction, recompressed if necessary,
 * validated and appended. Any step may be asynchronous. A write ends in `#fail`, `#append` or `#forward`, and the
 * request's progress is derived from the state of its writes.
 */
class ProduceRequest {
  readonly #job: ProduceContext;
  readonly #hints: LeaderHints;
  readonly #responses: { name: string; topicId: string; partitionResponses: PartitionResponse[] }[] = [];
  readonly #writes: Write[] = [];
  /** Positions in `#writes` from which `#advance` resumes its search. */
  #firstNotTaken = 0;
  #firstNotAcked = 0;
  /** Undefined once called. */
  #respond: Listener["respond"] | undefined;
  #taken: Listener["taken"];
  /** Header of the first transactional batch. */
  #producer: FramedBatch["header"] | null = null;
  /** Set once another subsystem has seen the records, because it may keep views of them. */
  #isShared = false;

  constructor(job: ProduceContext, listener: Listener) {
    this.#job = job;
    this.#respond = listener.respond;
    this.#taken = listener.taken;
    this.#hints = new LeaderHints(job.services.image(), job.context.listener);
    for (const topic of job.request.topicData) {
      const partitionResponses: PartitionResponse[] = [];
      this.#responses.push({ name: topic.name, topicId: topic.topicId, partitionResponses });
      for (const { index, records } of topic.partitionData) {
        const response: PartitionResponse = { index, errorCode: errorCodes.NONE, baseOffset: -1 };
        partitionResponses.push(response);
        this.#writes.push({ topic, index, records, response, header: null, isTaken: false, awaitsAck: false });
      }
    }
  }

  run(): void {
    const { turns } = this.#job;
    for (const write of this.#writes) {
      const sizeBytes = write.records?.byteLength ?? 0;
      if (turns.admits(sizeBytes)) this.#start(write);
      else {
        turns.add(sizeBytes, () => this.#start(write));
        turns.runLater();
      }
    }
    // A request may have no partitions.
    this.#advance();
  }

  #start(write: Write): void {
    const { services, intake, request, context } = this.#job;
    const { topic, index, records, response } = write;
    const { acks } = request;
    if (acks !== ACKS_ALL && acks !== 0 && acks !== 1) return this.#fail(write, errorCodes.INVALID_REQUIRED_ACKS);
    const byId = context.apiVersion >= TOPIC_ID_VERSION;
    const found = findTopic(services.image(), byId ? { topicId: topic.topicId } : { name: topic.name });
    if ("name" in found && isCoordinatorTopic(found.name)) return this.#fail(write, errorCodes.INVALID_TOPIC_EXCEPTION);
    if ("name" in found && found.mirror !== undefined) {
      const { error, message } = mirrorViolation(found.name);
      return this.#fail(write, error, message);
    }
    if (this.#job.forwarding?.isForwarding(topic.name, index) && this.#forward(write)) return;
    const led = findLed(services, found, { partition: index });
    if ("error" in led) {
      if (context.apiVersion >= LEADER_HINT_VERSION && led.image !== null) {
        response.currentLeader = this.#hints.hint(led.image);
      }
      return this.#fail(write, led.error);
    }
    const { partition } = led;
    if (!intake.awaitsVerification(partition, records)) return this.#frame(write, partition);
    intake.verify(partition, records, (isIntact) => this.#frame(write, partition, isIntact));
  }

  #frame(write: Write, partition: Partition, isIntact?: boolean): void {
    const { maxMessageBytes: bytesMax, segmentBytes: segmentBytesMax } = this.#job.intake.limitsOf(partition);
    const { logAppendTime } = partition.config;
    const zstd = this.#job.context.apiVersion >= ZSTD_VERSION;
    const summary = write.records === null ? undefined : this.#job.context.summaryOf?.(write.records);
    const framed = frameProducedBatch(write.records, {
      bytesMax,
      segmentBytesMax,
      zstd,
      logAppendTime,
      isIntact,
      summary,
    });
    if (framed.kind === "refused") return this.#reject(write, framed);
    write.header = framed.header;
    if (isForRegistry(this.#job.services, partition.topic)) this.#passToRegistry(write, framed);
    else if (!isTransactionalBatch(framed.header.attributes)) this.#compress(write, partition, framed, null);
    else if (partition.config.scheduleTarget === undefined) this.#admit(write, partition, framed);
    else this.#fail(write, errorCodes.INVALID_RECORD, "records cannot be scheduled in a transaction");
  }

  #passToRegistry(write: Write, framed: FramedBatch): void {
    this.#isShared = true;
    passToRegistry(this.#job.services, framed, this.#job.context, (rejection) => {
      if (rejection !== null) return this.#reject(write, rejection);
      write.response.baseOffset = -1;
      write.isTaken = true;
      this.#advance();
    });
  }

  /** Admits a transactional batch, which may need verification by its coordinator. */
  #admit(write: Write, partition: Partition, framed: FramedBatch): void {
    const { transactions, request, context } = this.#job;
    const { header } = framed;
    const { transactionalId } = request;
    if (transactionalId === null) return this.#fail(write, errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    this.#producer ??= header;
    if (header.producerId !== this.#producer.producerId || header.producerEpoch !== this.#producer.producerEpoch) {
      const message = "the request has transactional batches of more than one producer";
      return this.#fail(write, errorCodes.INVALID_PRODUCER_ID_MAPPING, message);
    }
    transactions.admit({ partition, header, transactionalId, apiVersion: context.apiVersion }, (admission) => {
      if (admission.kind === "refused") this.#fail(write, admission.error, admission.message);
      else this.#compress(write, partition, framed, admission.verification);
    });
  }

  #compress(write: Write, partition: Partition, framed: FramedBatch, verification: Verification | null): void {
    const { recompression } = this.#job.intake;
    if (!recompression.concerns(partition, framed)) return this.#read(write, partition, framed, verification);
    write.release = recompression.run(partition, framed, (recompressed) => {
      if (recompressed.kind === "framed") this.#read(write, partition, recompressed, verification);
      else this.#reject(write, recompressed);
    });
  }

  #read(write: Write, partition: Partition, framed: FramedBatch, verification: Verification | null): void {
    const { services, intake, schedules } = this.#job;
    const rules = recordRules(partition, services.ports.clock.nowMs(), schedules !== undefined);
    intake.read(partition, framed, rules, (report) => {
      if (partition.config.scheduleTarget !== undefined && report.ok) this.#schedule(write, partition, framed);
      else this.#append(write, partition, { framed, report, verification });
    });
  }

  #schedule(write: Write, partition: Partition, original: FramedBatch): void {
    this.#isShared = true;
    const converted =
      this.#job.schedules?.convert(partition, original, this.#job.context) ??
      rejected(errorCodes.INVALID_TOPIC_EXCEPTION, "only clients can write to a schedule topic");
    if (converted.kind === "refused") {
      const report = { ...converted, ok: false } as const;
      return this.#append(write, partition, { framed: original, report, verification: null });
    }
    const report = { ok: true, maxTimestamp: converted.header.maxTimestamp } as const;
    this.#append(write, partition, { framed: converted, report, verification: null, onAppend: converted.onAppend });
  }

  #append(write: Write, partition: Partition, { framed, report, verification, onAppend }: ReadBatch): void {
    const { services, request, trace } = this.#job;
    const { clock } = services.ports;
    const isRetry = !report.ok && this.#isAcceptedRetry(partition, framed, report);
    const verdict = isRetry ? ({ ok: true, maxTimestamp: framed.header.maxTimestamp } as const) : report;
    const checked = acceptBatch(framed, verdict, partition.config.logAppendTime ? clock.nowMs() : null);
    if (checked.kind === "refused") {
      if (errorInfo(checked.error)?.retriable) partition.expectRetry(framed.header);
      return this.#reject(write, checked);
    }
    const acks = effectiveAcks(request.acks, partition, services.image().featureLevel);
    if (acks === "all" && awaitsReplicas(services.image(), partition.image, partition.config.minInsyncReplicas)) {
      partition.expectRetry(framed.header);
      const message =
        "the partition has not regained min.insync.replicas replicas since the import; run chronik status";
      return this.#fail(write, errorCodes.NOT_ENOUGH_REPLICAS, message);
    }
    const wait = {
      acks,
      // With acks=0, a timeout would close the connection and drop the requests behind this one. `Infinity` would
      // also exempt the wait from `AppendWaiters.failBounded`.
      deadlineMs: request.acks === 0 ? Number.MAX_VALUE : clock.monotonicMs() + Math.max(0, request.timeoutMs),
    };
    const verified = verification === null ? checked.batch : { ...checked.batch, verification };
    const batch = this.#mayOvertake(partition, verified) ? { ...verified, mayOvertake: true } : verified;
    const { response } = write;
    write.awaitsAck = true;
    // The callback may run synchronously. The write is not taken yet, so the response waits for the fields below.
    const outcome = partition.append(batch, wait, (error) => {
      if (error === errorCodes.NOT_LEADER_OR_FOLLOWER && this.#forward(write)) return;
      if (error !== errorCodes.NONE) this.#setError(write, error, null);
      write.awaitsAck = false;
      write.release?.();
      this.#advance();
    });
    response.logStartOffset = partition.startOffset;
    partition.traffic.produced++;
    if (outcome.kind === "refused") {
      partition.traffic.produceFailures++;
      return this.#fail(write, outcome.error);
    }
    services.rejections.noteAccepted(partition.topic, write.index, batch);
    if (onAppend !== undefined) {
      response.recordErrors = onAppend(outcome).map(({ index, message }) => ({
        batchIndex: index,
        batchIndexErrorMessage: message,
      }));
    }
    response.baseOffset = outcome.baseOffset;
    response.logAppendTimeMs = checked.appendTimeMs;
    if (outcome.kind === "appended") {
      services.stats.recordsIn += checked.batch.recordCount;
      services.stats.bytesIn += checked.batch.bytes.byteLength;
      partition.traffic.recordsIn += checked.batch.recordCount;
      partition.traffic.bytesIn += checked.batch.bytes.byteLength;
      trace?.appended(partition, checked.batch, outcome.endOffset);
    }
    write.isTaken = true;
    this.#advance();
  }

  /** Whether an earlier batch may be outstanding. That matters only if the log does not know the producer. */
  #mayOvertake({ topic, key }: Partition, batch: LeaderBatch): boolean {
    const { services, context } = this.#job;
    // Each of these transactions starts at sequence 0, and no log forgets a producer during one (KAFKA-18202).
    if (batch.verification !== undefined && context.apiVersion >= ADDS_PARTITIONS_VERSION) return true;
    return services.rejections.mayPrecede(topic, key.partition, batch);
  }

  /**
   * Whether a batch that breaks a rule is already in the log, because the rules have changed since its first attempt.
   * In scheduling, a rejection must prove that nothing was appended. Other topics validate first, as in Kafka.
   */
  #isAcceptedRetry(partition: Partition, { header }: FramedBatch, report: IntakeReport & { ok: false }): boolean {
    if (this.#job.schedules !== undefined && partition.config.scheduleTarget === undefined) return false;
    const isFinal = report.kind !== "refused" || errorInfo(report.error)?.retriable !== true;
    return isFinal && partition.isDuplicate(header);
  }

  #reject(write: Write, { error, message, records }: RejectedBatch): void {
    write.response.recordErrors = records.map((record) => ({
      batchIndex: record.index,
      batchIndexErrorMessage: record.message,
    }));
    this.#fail(write, error, message);
  }

  #fail(write: Write, error: number, message: string | null = null): void {
    if (error === errorCodes.NOT_LEADER_OR_FOLLOWER && this.#forward(write)) return;
    this.#setError(write, error, message);
    write.isTaken = true;
    write.awaitsAck = false;
    write.release?.();
    this.#advance();
  }

  /** Passes a write to its partition's leader, even if it was appended here. Returns false if the client must. */
  #forward(write: Write): boolean {
    const { forwarding } = this.#job;
    const { topic, index, header, response } = write;
    if (forwarding === null || write.records === null) return false;
    // The log may still read the original, in which an append has set the timestamps.
    const records = new Uint8Array(write.records);
    if (header !== null) stampTimestamps(records, 0, { maxTimestamp: header.maxTimestamp, logAppendTime: false });
    write.release?.();
    Object.assign(write, { records, release: undefined, isTaken: false, awaitsAck: false });
    this.#firstNotTaken = 0;
    forwarding.forward({ topic: topic.name, partition: index, records }, (result) => {
      if (result === null) return this.#start(write);
      Object.assign(response, result);
      if (result.errorCode !== errorCodes.NONE) this.#setError(write, result.errorCode, null);
      write.isTaken = true;
      this.#advance();
    });
    return true;
  }

  #setError({ topic, index, records, header, response }: Write, error: number, message: string | null): void {
    response.errorCode = error;
    response.errorMessage = message;
    response.baseOffset = -1;
    const { services } = this.#job;
    const name = topic.name || services.image().topics.get(topic.topicId)?.name;
    if (error === errorCodes.CORRUPT_MESSAGE) services.rejections.noteCorrupt(name, index);
    else services.rejections.noteRejected(name, index, header ?? readSequence(records));
  }

  /** Notifies the listener of what all writes have reached. Idempotent, so it may be called at any time. */
  #advance(): void {
    const writes = this.#writes;
    while (this.#firstNotTaken < writes.length && writes[this.#firstNotTaken]!.isTaken) this.#firstNotTaken++;
    if (this.#firstNotTaken < writes.length) return;
    while (this.#firstNotAcked < writes.length && !writes[this.#firstNotAcked]!.awaitsAck) this.#firstNotAcked++;
    if (this.#firstNotAcked === writes.length) {
      const respond = this.#respond;
      this.#respond = undefined;
      respond?.({ responses: this.#responses, nodeEndpoints: this.#hints.endpoints() });
      // The log and the replication have borrowed what they still need.
      if (!this.#isShared) this.#job.context.releaseRequest?.();
    }
    const taken = this.#taken;
    this.#taken = undefined;
    taken?.();
  }
}

/**
 * Produce (key 0).
 *
 * Behavior: each partition's batch is validated, appended and acknowledged independently. acks=all and acks=1 respond
 * when the high watermark covers the batch and the ISR has `min.insync.replicas` members. With
 * `leader.only.acks.enable`, acks=1 responds when the batch is durable on the leader. acks=0 gets no response, so an
 * error closes the connection. A transaction's first batch in a partition is verified with the transaction coordinator
 * (KIP-890). The batches of KafkaJS are forwarded to their leaders (`kafkajs/producers.ts`).
 *
 * Version notes: as in Kafka, v0 to v2 are advertised but rejected, because librdkafka disables compression without
 * them (KAFKA-18659). zstd needs v7. From v10 on NOT_LEADER_OR_FOLLOWER names the new leader (KIP-951). From v12 on the
 * leader adds partitions to the transaction for the client. v13 uses topic ids.
 */
export function produceHandler(
  services: PartitionServices,
  coordinators: AddPartitions,
  { limitsOf, schedules, beginForwarding }: ProduceOptions = {},
): Handler<typeof produce> {
  const intake = new BatchIntake(services.ports, limitsOf, (services.options.queuedRequestBytesMax ?? Infinity) / 2);
  const turns = new TurnBudget(services.ports.timers, BYTES_PER_TURN);
  const transactions = new ProducedTransactions(services, coordinators);
  const tracer = services.ports.produceTracer;
  return handler(produce, (request, context, respond) => {
    services.stats.produceRequests++;
    const trace = tracer?.wants() === true ? new RecordedProduce(tracer, services.ports.clock, request, context) : null;
    const forwarding = beginForwarding?.(request, context) ?? null;
    const produceContext = { services, intake, turns, transactions, schedules, request, context, trace, forwarding };
    const send = trace === null ? respond : trace.noting(respond);
    if (request.acks === 0) return produceWithoutResponse(produceContext, send);
    const finish = forwarding === null ? send : (response: Response) => forwarding.finish(() => send(response));
    new ProduceRequest(produceContext, { respond: finish }).run();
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

/**
 * Returns what a write waits for. Several clients use acks=1 unless they are told otherwise, so it waits for the commit
 * too. That begins at the feature level at which a topic can opt out.
 */
function effectiveAcks(acks: number, { topicConfig }: Partition, featureLevel: number): AppendWait["acks"] {
  if (acks !== 1) return acks === ACKS_ALL ? "all" : "leader";
  return topicConfig.allowsLeaderOnlyAcks || featureLevel < LEVELS.safeDefaults ? "leader" : "all";
}

/** Returns the topic's validation rules for records that arrive now. */
function recordRules({ config }: Partition, nowMs: number, isFromClient: boolean): RecordRules {
  const { logAppendTime, timestampAfterMaxMs = Infinity, timestampBeforeMaxMs = Infinity, compaction } = config;
  return {
    timestampMin: logAppendTime ? -Infinity : Math.max(nowMs - timestampBeforeMaxMs, -TIMESTAMP_LIMIT),
    timestampMax: logAppendTime ? Infinity : Math.min(nowMs + timestampAfterMaxMs, TIMESTAMP_LIMIT),
    keysNeeded: compaction !== null && config.scheduleTarget === undefined,
    schemaIds: config.schemaIds,
    rejectedHeaders: isFromClient ? misplacedHeaders(config) : undefined,
  };
}

/** A producer that precedes its schedule topic creates an ordinary one, which would never deliver its jobs. */
function misplacedHeaders({ scheduleSource, hasOnlyDefaults }: Partition["config"]): RecordRules["rejectedHeaders"] {
  if (scheduleSource === undefined) return hasOnlyDefaults ? NOT_A_SCHEDULE_TOPIC : undefined;
  return { names: SCHEDULING_HEADERS, advice: `to schedule a record, write it to topic ${scheduleSource}` };
}
