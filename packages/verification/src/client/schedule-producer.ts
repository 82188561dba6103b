import { encodeBatch, errorCodes, errorInfo, initProducerId, produce, type RecordInput } from "@chronik/kafka-protocol";
import { SCHEDULE_HEADERS, SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { WALL_START_MS } from "@chronik/simulator/internal";
import type { Task } from "@chronik/wal/internal";
import type { Effect, ScheduledJob } from "../history/schedule-checks.ts";
import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions } from "./ports.ts";
import { BROKER_TIMEOUT_MS, produceBody } from "./request-bodies.ts";

export interface ScheduleProducerOptions extends ClientOptions {
  readonly topic: string;
  readonly intervalMs: number;
  readonly everyMs: number;
  /** Whether the topic keeps tombstones for the whole run, so that a retry reports which records were ignored. */
  readonly keepsTombstones: boolean;
}

/** The longest delay of a job that is due within the run. */
export const SOON_MS = 1500;
const DELAYS_MS = [0, 0, 5, 50, 400, SOON_MS, 365 * 86_400_000];
const BATCH_RECORDS_MAX = 4;

const encoder = new TextEncoder();

interface Request {
  readonly value?: string;
  readonly key?: string;
  readonly headers: Partial<Record<keyof typeof SCHEDULE_HEADERS, string | number | boolean>>;
  readonly onEffect?: (effect: Effect) => void;
}

/** An idempotent producer that adds, repeats and cancels jobs. It retries each batch until it is acknowledged. */
export class ScheduleProducer {
  readonly jobs: ScheduledJob[] = [];
  /** Whether it has finished what {@link start} or {@link cancelAll} began. */
  idle = false;
  readonly #options: ScheduleProducerOptions;
  readonly #cluster: ClusterClient;
  /** The jobs whose ids stay taken for the whole run, unless they are canceled. */
  readonly #unique = new Set<ScheduledJob>();
  /** By the last sequence of the batch. */
  readonly #sent = new Map<number, readonly Request[]>();
  #producerId = -1;
  #sequence = 0;
  #isStopping = false;

  constructor(options: ScheduleProducerOptions) {
    this.#options = options;
    this.#cluster = new ClusterClient(options);
  }

  start(): void {
    this.#cluster.follow(this.#options.topic);
    this.#cluster.lifecycle.tasks.run(this.#run());
  }

  stop(): void {
    this.#isStopping = true;
  }

  /** Cancels the repeating job, and every job. The responses show which jobs were still waiting. */
  cancelAll(isDelivered: (job: ScheduledJob) => boolean): void {
    this.idle = false;
    this.#cluster.lifecycle.tasks.run(this.#cancelAll(this.jobs.filter((job) => !isDelivered(job))));
  }

  /** Returns the ids of the jobs that a batch of this producer adds or cancels. */
  jobIdsIn({ producerId, lastSequence }: { readonly producerId: number; readonly lastSequence: number }): string[] {
    const requests = producerId === this.#producerId ? (this.#sent.get(lastSequence) ?? []) : [];
    return requests.flatMap(({ headers }) => (headers.jobId === undefined ? [] : `${headers.jobId}`));
  }

  *#run(): Task {
    const { random, intervalMs } = this.#options;
    while (this.#producerId < 0) {
      const request = { transactionalId: null, transactionTimeoutMs: BROKER_TIMEOUT_MS };
      const { body } = yield* this.#cluster.call("any", initProducerId, () => request);
      if (body?.errorCode === errorCodes.NONE) this.#producerId = body.producerId;
      else yield* this.#cluster.sleep();
    }
    this.#cluster.receivedProducerId(this.#producerId, null);
    yield* this.#send([this.#repeating()]);
    while (!this.#isStopping) {
      yield* this.#send(Array.from({ length: 1 + random.below(BATCH_RECORDS_MAX) }, () => this.#next()));
      yield* this.#cluster.sleep(intervalMs);
    }
    this.idle = true;
  }

  *#cancelAll(jobs: ScheduledJob[]): Task {
    yield* this.#send([{ headers: { scheduleId: "s", cancel: true } }]);
    while (jobs.length > 0) {
      const cancel = (job: ScheduledJob): Request => ({
        headers: { jobId: job.id, cancel: true },
        onEffect: (effect) => {
          job.finalCancellation = effect;
        },
      });
      yield* this.#send(jobs.splice(0, BATCH_RECORDS_MAX).map(cancel));
    }
    this.idle = true;
  }

  #next(): Request {
    const { random } = this.#options;
    const kind = random.pick(["add", "add", "add", "add", "cancel", "duplicate", "duplicate", "repeating"] as const);
    // Recent jobs are the ones that race with their delivery.
    const job = this.jobs.at(-1 - random.below(random.pick([4, 40])));
    if (kind === "repeating") return this.#repeating();
    if (kind === "cancel" && job !== undefined) {
      this.#unique.delete(job);
      return { headers: { jobId: job.id, cancel: true }, onEffect: (effect) => job.cancellations.push(effect) };
    }
    if (kind === "duplicate" && job !== undefined && this.#unique.has(job)) {
      const headers = { jobId: job.id, delayMs: 0, dedupMs: 0 };
      return { value: "duplicate", headers, onEffect: (effect) => job.duplicates.push(effect) };
    }
    return this.#add();
  }

  #add(): Request {
    const { random } = this.#options;
    const id = `j${this.jobs.length}`;
    const delayMs = random.pick(DELAYS_MS);
    const dedupMs = random.pick([undefined, 200, SCHEDULE_LIMITS.durationMsMax]);
    const notBeforeMs = Math.floor(WALL_START_MS + this.#cluster.lifecycle.nowMs) + delayMs;
    const job = { id, notBeforeMs, isSoon: delayMs <= SOON_MS, duplicates: [], cancellations: [] };
    this.jobs.push(job);
    if (dedupMs === SCHEDULE_LIMITS.durationMsMax) this.#unique.add(job);
    const headers = { jobId: id, delayMs, ...(dedupMs !== undefined && { dedupMs }) };
    return { value: id, headers, ...(random.chance(0.5) && { key: id }) };
  }

  #repeating(): Request {
    return { value: "tick", headers: { scheduleId: "s", everyMs: this.#options.everyMs } };
  }

  *#send(requests: readonly Request[]): Task {
    const { topic, keepsTombstones } = this.#options;
    const cluster = this.#cluster;
    const batch = { producerId: this.#producerId, producerEpoch: 0, baseSequence: this.#sequence };
    this.#sequence += requests.length;
    this.#sent.set(this.#sequence - 1, requests);
    for (let attempt = 0; ; yield* cluster.sleep()) {
      const leader = cluster.reachableLeader(topic, 0);
      if (leader === undefined) continue;
      const isCertain = attempt++ === 0 || keepsTombstones;
      const records = encodeBatch({ ...batch, records: requests.map(recordOf) });
      const body = () => produceBody({ name: topic, topicId: cluster.metadata.topicId(topic)! }, 0, records);
      const result = (yield* cluster.call(leader.nodeId, produce, body)).body?.responses[0]?.partitionResponses[0];
      if (result?.errorCode === errorCodes.NONE) {
        const ignored = new Set(result.recordErrors.map(({ batchIndex }) => batchIndex));
        const otherwise = isCertain ? "applied" : "unknown";
        for (const [index, { onEffect }] of requests.entries()) onEffect?.(ignored.has(index) ? "ignored" : otherwise);
        return;
      }
      if (result !== undefined && !errorInfo(result.errorCode)?.retriable) {
        cluster.report("a scheduled record is rejected", `${result.errorCode}: ${result.errorMessage}`);
      }
      cluster.refresh();
    }
  }
}

function recordOf({ key, value, headers }: Request): RecordInput {
  const bytes = (text: unknown) => (text === undefined ? null : encoder.encode(String(text)));
  const fields = Object.entries({ ...headers, report: true }) as [keyof typeof SCHEDULE_HEADERS, unknown][];
  return {
    // No timestamp, which a node with a wrong clock would reject.
    timestamp: -1,
    key: bytes(key),
    value: bytes(value),
    headers: fields.map(([field, text]) => ({ key: SCHEDULE_HEADERS[field], value: bytes(text) })),
  };
}
