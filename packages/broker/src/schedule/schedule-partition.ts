import { errorCodes } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import type { TimerHandle } from "@chronik/wal";
import { Scope } from "@chronik/wal/internal";
import { ownTopicConfig, SCHEDULE_JOBS_MAX, TOPIC_CONFIGS } from "../config/index.ts";
import { LEVELS, scheduleSource, type TopicImage, topicNamed } from "../metadata/index.ts";
import {
  type ConvertedBatch,
  type FramedBatch,
  KeyHash,
  type Partition,
  partitionConfig,
  type RejectedBatch,
  rejected,
} from "../partitions/index.ts";
import type { RequestContext } from "../ports.ts";
import { authorOf } from "./authors.ts";
import { CRON_RECORDS_MAX, convertBatch } from "./convert-batch.ts";
import { generationBaseOf } from "./dedup-holders.ts";
import { DedupSweep } from "./dedup-sweep.ts";
import { DelayedLister, type Listing } from "./delayed-lister.ts";
import { Dispatcher } from "./dispatcher.ts";
import type { HeldJobsHealth } from "./findings.ts";
import { reportsIn } from "./reports.ts";
import { type Done, ScheduleLog } from "./schedule-log.ts";
import { type RepeatingJob, ScheduleState } from "./schedule-state.ts";
import { nowMsOf, type ScheduleServices } from "./services.ts";
import { TYPES } from "./stored-records.ts";

/** The wall clock can jump, so a timer is not trusted for longer than this. */
const SLEEP_MS_MAX = 1000;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 1000;
/** Shorter failures are normal during a failover, and are not reported. */
const STALL_MS = 10_000;
/** More than the clocks of two leaders differ. */
const CLOCK_ERROR_MS_MAX = 120_000;

export interface ScheduleSummary {
  readonly topic: string;
  readonly target: string;
  /** Until it is true, the counts are incomplete. */
  readonly isLoaded: boolean;
  /** Includes the jobs that are being delivered. */
  readonly delayedCount: number;
  readonly scheduleCount: number;
  /** Records taken for delivery since this node began to lead the topic. */
  readonly deliveredCount: number;
  /** How long the oldest record that is not delivered has been due. */
  readonly lateMs: number;
  /** Why the topic, or a partition of its target, has received nothing for several seconds, if so. */
  readonly problem: string | null;
  /** The jobs that have been held for several seconds, by cause. */
  readonly held: readonly HeldJobsHealth[];
  /** Whether it rejects further jobs. */
  readonly isFull: boolean;
  /** The ids of the repeating jobs whose next due time was computed by a clock that was ahead. */
  readonly fromTheFuture: readonly string[];
}

/** One uninterrupted leadership of a schedule topic: loads it, accepts records, and runs its dispatcher. */
export class SchedulePartition {
  readonly partition: Partition;
  readonly #services: ScheduleServices;
  readonly #state: ScheduleState;
  readonly #log: ScheduleLog;
  readonly #dispatcher: Dispatcher;
  readonly #scope: Scope;
  readonly #sweep: DedupSweep;
  readonly #lister: DelayedLister;
  /** Null while a step is in flight. It is not a task, because each produce request may move it forward. */
  #timer: { readonly handle: TimerHandle; readonly atMs: number } | null = null;
  #stepSinceMs = 0;
  /** Cron expressions that producers have sent in this event loop turn. */
  #cronCount = 0;
  #failure: { readonly problem: string; readonly sinceMs: number; readonly isReported: boolean } | null = null;

  constructor(services: ScheduleServices, partition: Partition) {
    const word = () => services.ports.random.below(2 ** 32) | 0;
    const state = new ScheduleState(new KeyHash([word(), word(), word(), word()]), partition.replica.logStartOffset);
    const log = new ScheduleLog(partition, state, services);
    this.partition = partition;
    this.#services = services;
    this.#state = state;
    this.#log = log;
    const parts = { services, state, log, target: () => this.#openTarget(), wake: () => this.#wake(-Infinity) };
    this.#dispatcher = new Dispatcher({ ...parts, topic: partition.topic });
    this.#lister = new DelayedLister({ state, log, pending: () => this.#dispatcher.pending });
    this.#scope = new Scope(services.ports.timers);
    this.#sweep = new DedupSweep({
      ...parts,
      scope: this.#scope,
      deliveredOffset: () => this.#dispatcher.deliveredOffset,
    });
    this.#sleep(0);
  }

  get isLed(): boolean {
    return this.#log.isLed;
  }

  get repeatingJobs(): RepeatingJob[] {
    return this.#isLoaded() ? this.#state.repeatingJobs : [];
  }

  /** The earliest due time of a record that is not delivered and not blocked. Null if the last attempt has failed. */
  get earliestMs(): number | null {
    if (this.#failure !== null && this.#timer !== null) return null;
    return this.#log.isLoaded ? this.#dispatcher.earliestUnblockedMs : Number.NEGATIVE_INFINITY;
  }

  summary(): ScheduleSummary {
    const { topic, config } = this.partition;
    const isLoaded = this.#isLoaded();
    const { index, held, repeatingJobs } = this.#state;
    const nowMs = nowMsOf(this.#services);
    const futureMs = this.#services.ports.clock.nowMs() + CLOCK_ERROR_MS_MAX;
    return {
      topic,
      target: config.scheduleTarget!,
      isLoaded,
      delayedCount: this.#dispatcher.pending.reduce(
        (sum, { recordCount }) => sum + recordCount,
        index.count(TYPES.job),
      ),
      scheduleCount: index.count(TYPES.repeating),
      deliveredCount: this.#dispatcher.deliveredCount,
      lateMs: isLoaded ? Math.max(0, nowMs - this.#dispatcher.earliestMs) : 0,
      problem: this.#problem() ?? this.#partitionProblem(),
      held: held.groups
        .filter(({ dueMs }) => nowMs - dueMs >= STALL_MS)
        .map(({ blocker: { id, isActive, ...cause }, count, first }) => {
          return { ...cause, count, scheduleId: this.#state.repeatingJobOf(first)?.id };
        }),
      isFull: index.size - index.count(TYPES.repeating) >= this.#jobsMax(),
      fromTheFuture: repeatingJobs.filter(({ computedAtMs }) => computedAtMs > futureMs).map(({ id }) => id),
    };
  }

  listDelayed(listing: Listing): void {
    if (this.#isLoaded()) this.#lister.add(listing);
    else listing.done({ errorCode: errorCodes.NOT_ENOUGH_REPLICAS, errorMessage: this.#whyNotLoaded() });
  }

  /** See `ScheduleIntake`. */
  convert(batch: FramedBatch, context: RequestContext): ConvertedBatch | RejectedBatch {
    const { partition } = this;
    // Every client retries this error without looking for another leader.
    const notYet = (why: string) => rejected(errorCodes.NOT_ENOUGH_REPLICAS, why);
    if (!this.#isLoaded()) return notYet(this.#whyNotLoaded());
    // By a clock that is behind, the job would be due early.
    if (!this.#services.time.isCompared) return notYet("the leader has not compared its clock with the others yet");
    const { ports, config } = this.#services;
    const target = this.#target();
    const targetBytesMax = typeof target === "string" ? Infinity : partitionConfig(config, target).maxMessageBytes;
    const isUpgraded = this.#services.image().featureLevel >= LEVELS.safeDefaults;
    // An older leader would continue with plain offsets, which are lower.
    if (isUpgraded) this.#state.holders.raiseBase(generationBaseOf(partition.key.topicId));
    const conversion = convertBatch(batch, {
      state: this.#state,
      author: authorOf(this.#services, context),
      decompression: ports.decompression,
      nowMs: Math.ceil(nowMsOf(this.#services)),
      timestampMs: Math.floor(ports.clock.nowMs()),
      bytesMax: Math.min(partition.config.maxMessageBytes, targetBytesMax),
      jobsMax: this.#jobsMax(),
      targetProblem: typeof target === "string" ? target : null,
      keepsCancellations: isUpgraded,
      admitsCron: (count) => this.#admitsCron(count),
    });
    if (conversion.kind === "refused") return conversion;
    const onAppend: ConvertedBatch["onAppend"] = ({ kind, baseOffset }) => {
      if (kind === "appended") this.#state.apply(conversion.bytes);
      this.#wake(this.#state.index.earliestMs);
      if (!conversion.requests.some(({ reportsIgnored }) => reportsIgnored)) return [];
      const bytes = kind === "appended" ? conversion.bytes : this.#storedBatch(baseOffset);
      return reportsIn({ bytes, baseOffset }, conversion.requests, this.#state.holders);
    };
    return { ...conversion, onAppend };
  }

  /** Makes sure that the next step is not later than the given time. */
  #wake(atMs: number): void {
    if (this.#timer === null || this.#timer.atMs <= atMs || this.#failure !== null) return;
    this.#sleep(atMs - nowMsOf(this.#services));
  }

  /** Starts the next step now, unless one is in flight. */
  retryNow(): void {
    if (this.#timer === null) return;
    this.#timer.handle.cancel();
    this.#step();
  }

  close(): void {
    this.#log.close();
    this.#timer?.handle.cancel();
    this.#scope.close();
    this.#lister.close();
  }

  #jobsMax(): number {
    const configs = this.#services.image().topics.get(this.partition.key.topicId)?.configs ?? new Map();
    return ownTopicConfig(SCHEDULE_JOBS_MAX, configs) ?? Number(TOPIC_CONFIGS[SCHEDULE_JOBS_MAX].default);
  }

  #whyNotLoaded(): string {
    return this.#problem() ?? `${this.partition.topic} is being loaded`;
  }

  /** A transaction marker is appended without this class, and must be loaded like the records of an earlier leader. */
  #isLoaded(): boolean {
    if (!this.#log.isLoaded) this.#wake(Number.NEGATIVE_INFINITY);
    return this.#log.isLoaded;
  }

  #admitsCron(count: number): boolean {
    if (this.#cronCount + count > CRON_RECORDS_MAX) return false;
    if (this.#cronCount === 0) {
      this.#services.ports.timers.defer(() => {
        this.#cronCount = 0;
      });
    }
    this.#cronCount += count;
    return true;
  }

  #problem(): string | null {
    if (this.#failure?.isReported) return this.#failure.problem;
    const { topic, highWatermark, replica } = this.partition;
    const isSlow = this.#timer === null && this.#services.ports.clock.monotonicMs() - this.#stepSinceMs >= STALL_MS;
    return isSlow && highWatermark < replica.logEndOffset ? `${topic} has too few in-sync replicas to commit` : null;
  }

  #partitionProblem(): string | null {
    const sinceMsMax = this.#services.ports.clock.monotonicMs() - STALL_MS;
    const stalled = this.#dispatcher.pending.find(({ failure }) => failure !== null && failure.sinceMs <= sinceMsMax);
    return stalled?.failure?.problem ?? null;
  }

  #target(): TopicImage | string {
    const { topic, config } = this.partition;
    const name = config.scheduleTarget!;
    const target = topicNamed(this.#services.image(), name);
    if (target === undefined) {
      const advice = `restore it if it was deleted by mistake, or else create it with ${SCHEDULE_SOURCE}=${topic}`;
      return `topic ${name} does not exist; ${advice}`;
    }
    if (scheduleSource(target.configs) === topic) return target;
    return `topic ${name} does not accept scheduled records; set its ${SCHEDULE_SOURCE}=${topic}`;
  }

  /** Jobs are accepted for a target that is being restored, but they wait. */
  #openTarget(): TopicImage | string {
    const target = this.#target();
    return typeof target === "string" || target.restore === undefined
      ? target
      : `topic ${target.name} is being restored`;
  }

  /** Returns no bytes if the batch cannot be read. */
  #storedBatch(offset: number): Uint8Array {
    try {
      return this.partition.replica.read({ offset, bytesMax: 1 });
    } catch (error) {
      this.partition.fail(error as Error);
      return new Uint8Array();
    }
  }

  #sleep(wantedMs: number): void {
    const { timers } = this.#services.ports;
    const delayMs = Math.min(Math.max(0, Math.ceil(wantedMs)), SLEEP_MS_MAX);
    const run = () => {
      if (this.#timer === timer) this.#step();
    };
    this.#timer?.handle.cancel();
    const handle = delayMs === 0 ? { cancel() {} } : timers.set(delayMs, run);
    const timer = { handle, atMs: nowMsOf(this.#services) + delayMs };
    this.#timer = timer;
    if (delayMs === 0) timers.defer(run);
  }

  #step(): void {
    this.#timer = null;
    this.#stepSinceMs = this.#services.ports.clock.monotonicMs();
    if (!this.isLed) return;
    if (!this.#log.isLoaded) return this.#log.load(this.#onStep);
    this.#sweep.resume();
    if (this.#dispatcher.step(this.#onStep)) return;
    this.#failure = null;
    const { idleMs } = this.#dispatcher;
    if (Number.isFinite(idleMs)) this.#sleep(idleMs);
    else this.#timer = { handle: { cancel() {} }, atMs: Number.POSITIVE_INFINITY };
  }

  readonly #onStep: Done = (problem) => {
    if (!this.isLed) return;
    if (problem === null) {
      this.#failure = null;
      return this.#step();
    }
    const { clock, logger } = this.#services.ports;
    const sinceMs = this.#failure?.sinceMs ?? clock.monotonicMs();
    const failingMs = clock.monotonicMs() - sinceMs;
    const isReported = failingMs >= STALL_MS;
    if (isReported && this.#failure?.isReported !== true) {
      logger.warn("cannot deliver scheduled records; they are kept, and the delivery is retried", {
        topic: this.partition.topic,
        reason: problem,
      });
    }
    this.#failure = { problem, sinceMs, isReported };
    this.#sleep(Math.min(Math.max(failingMs, RETRY_MS_MIN), RETRY_MS_MAX));
  };
}
