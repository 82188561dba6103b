import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import type { ClientOptions, TopicSpec } from "../client/index.ts";
import { ScheduleProducer, SOON_MS } from "../client/schedule-producer.ts";
import type { FinalLog } from "../history/index.ts";
import { checkSchedule, type ScheduleEvidence } from "../history/schedule-checks.ts";
import { Violation } from "../invariants/index.ts";
import type { Plan, SchedulePlan } from "./plan.ts";
import { SCHEDULE_TARGET_TOPIC, SCHEDULE_TOPIC } from "./schedule-plan.ts";
import type { SimWorld } from "./sim-world.ts";

const CLOCK_FAULTS: ReadonlySet<string> = new Set(["clockSkew", "clockJump", "wrongClock"]);

export interface ScheduledJobsOptions {
  readonly plan: Plan;
  readonly schedule: SchedulePlan;
  readonly world: SimWorld;
  readonly client: ClientOptions;
  /** Advances time until `missing` returns null, and reports a violation of `rule` if it never does. */
  readonly until: (rule: string, missing: () => string | null) => void;
  readonly read: (topic: string, partitionCount: number, clientId: string) => readonly FinalLog[];
}

/** The schedule topic of a run, its target and its producer. */
export class ScheduledJobs {
  deliveredCount = 0;
  readonly #options: ScheduledJobsOptions;
  readonly #producer: ScheduleProducer;
  readonly #hasClockFaults: boolean;

  constructor(options: ScheduledJobsOptions) {
    const { plan, schedule, client } = options;
    this.#options = options;
    this.#hasClockFaults = hasClockFaults(plan);
    const keepsTombstones = schedule.keepsTombstones && !this.#hasClockFaults;
    this.#producer = new ScheduleProducer({ ...client, ...schedule, topic: SCHEDULE_TOPIC, keepsTombstones });
  }

  get topics(): TopicSpec[] {
    const { plan, schedule } = this.#options;
    const { replicationFactor } = plan.knobs;
    const target = { [SCHEDULE_SOURCE]: SCHEDULE_TOPIC, "retention.ms": "-1", "retention.bytes": "-1" };
    const tombstones = schedule.keepsTombstones && { "delete.retention.ms": "3600000" };
    const configs = { [SCHEDULE_TARGET]: SCHEDULE_TARGET_TOPIC, "cleanup.policy": "compact", ...tombstones };
    return [
      { name: SCHEDULE_TARGET_TOPIC, partitions: schedule.partitions, replicationFactor, configs: target },
      { name: SCHEDULE_TOPIC, partitions: 1, replicationFactor, configs },
    ];
  }

  start(): void {
    this.#producer.start();
  }

  /** Waits for the jobs that are due soon, cancels the others, and checks the result. The cluster must be healthy. */
  finish(): void {
    const { world, schedule, until } = this.#options;
    const untilIdle = () =>
      until("a schedule topic cannot be written", () => (this.#producer.idle ? null : "it waits"));
    this.#producer.stop();
    untilIdle();
    const dueMs = world.queue.nowMs + SOON_MS + 2 * Math.min(this.#clockErrorMs, SOON_MS);
    until("scheduled jobs are not delivered", () => (world.queue.nowMs < dueMs ? "some are not due" : this.#whyLate()));
    const soFar = this.#readTarget("first reader of jobs").flatMap(({ records }) => records);
    const early = new Set(soFar.map(({ value }) => value));
    this.#producer.cancelAll(({ id }) => early.has(id));
    untilIdle();
    until("scheduled jobs are not delivered", () => this.#whyLate());
    const logs = this.#readTarget("second reader of jobs");
    const delivered = logs.flatMap(({ records }) => records);
    this.deliveredCount = delivered.length;
    const { jobs } = this.#producer;
    const anomaly = checkSchedule({
      jobs,
      everyMs: schedule.everyMs,
      delivered,
      clockErrorMs: this.#clockErrorMs,
      rewritten: this.#rewritten(logs),
    });
    if (anomaly !== null) throw new Violation(...anomaly);
  }

  /** Clocks drift in both directions, and count whole milliseconds. */
  get #clockErrorMs(): number {
    if (this.#hasClockFaults) return Number.POSITIVE_INFINITY;
    const { plan, world } = this.#options;
    return 2 + (2 * Math.max(...plan.knobs.clockSkewPpm.map(Math.abs)) * world.queue.nowMs) / 1e6;
  }

  #readTarget(clientId: string): readonly FinalLog[] {
    return this.#options.read(SCHEDULE_TARGET_TOPIC, this.#options.schedule.partitions, clientId);
  }

  #rewritten(logs: readonly FinalLog[]): NonNullable<ScheduleEvidence["rewritten"]> {
    const { newestImage, replicas } = this.#options.world.invariants;
    const batchesIn = (topic: string, partition: number) => {
      const { topicId } = [...newestImage!.topics.values()].find(({ name }) => name === topic)!;
      return replicas.leaderHistory({ topicId, partition }).rewritten;
    };
    const copies = logs.flatMap(({ topic, partition, records }) =>
      batchesIn(topic, partition).flatMap(({ baseOffset, lastOffset }) =>
        records.filter(({ offset }) => offset >= baseOffset && offset <= lastOffset),
      ),
    );
    return {
      requests: batchesIn(SCHEDULE_TOPIC, 0).flatMap((batch) => this.#producer.jobIdsIn(batch)),
      deliveries: copies.flatMap(({ headers }) => headers?.["chronik-job-id"] ?? []),
    };
  }

  #whyLate(): string | null {
    return whyScheduleIsLate(this.#options.world, this.#hasClockFaults);
  }
}

export function hasClockFaults({ faults }: Plan): boolean {
  return faults.some(({ kind }) => CLOCK_FAULTS.has(kind));
}

/** Describes the run's schedule topic if it has not delivered all that is due, or returns null. */
export function whyScheduleIsLate({ cluster }: SimWorld, clocksMayDisagree: boolean): string | null {
  const summaries = cluster.ids.flatMap((id) => cluster.inspect(id)?.schedule.scheduler.summaries() ?? []);
  // A leader holds its jobs while the clocks disagree. The final cancellations then show that none is lost.
  const isHeld = clocksMayDisagree && summaries[0]?.problem?.includes("agrees on the time") === true;
  const isPunctual = summaries.length === 1 && summaries[0]!.isLoaded && (summaries[0]!.lateMs === 0 || isHeld);
  return isPunctual ? null : JSON.stringify(summaries);
}
