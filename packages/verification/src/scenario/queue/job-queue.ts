import {
  defaultDeadLetterTopic,
  QUEUE_ENABLE,
  QUEUE_PAUSED_TOPICS,
  QUEUE_TOPICS,
  SCHEDULE_SOURCE,
  SCHEDULE_TARGET,
} from "@chronik/kafka-protocol/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import {
  type ClientOptions,
  DelayedProducer,
  ImmediateProducer,
  JobRemover,
  QueueAdmin,
  ShareAdmin,
  type TopicSpec,
} from "../../client/index.ts";
import type { PartitionProgress } from "../../client/share/share-admin.ts";
import { simulatedScope } from "../../client/simulated-scope.ts";
import type { History } from "../../history/index.ts";
import { checkQueue } from "../../history/queue-checks.ts";
import { Violation } from "../../invariants/index.ts";
import type { QueueStats } from "../outcome.ts";
import type { Plan, QueuePlan } from "../plan.ts";
import { SCHEDULE_TOPIC, SCHEDULE_TARGET_TOPIC as TOPIC } from "../schedule-plan.ts";
import { hasClockFaults, type ScheduledJobsOptions, whyScheduleIsLate } from "../scheduled-jobs.ts";
import { deadLetterOf } from "../share-group.ts";
import { QueueWorkers } from "./queue-workers.ts";
import { SwitchedSetting } from "./switched-setting.ts";

export interface JobQueueOptions extends Pick<ScheduledJobsOptions, "world" | "until" | "read"> {
  readonly plan: Plan;
  readonly queue: QueuePlan;
  readonly history: History;
  readonly clientOptions: (id: string) => ClientOptions;
}

const POLL_INTERVAL_MS = 100;

/** The job queue of a run: its topics, producers, workers and operator. */
export class JobQueue {
  isConfigured = false;
  stats: QueueStats = { jobs: 0, canceled: 0, removed: 0, denied: 0, deadLetters: 0 };
  readonly #options: JobQueueOptions;
  readonly #group: string;
  readonly #hasClockFaults: boolean;
  readonly #admin: QueueAdmin;
  readonly #immediate: ImmediateProducer;
  readonly #delayed: DelayedProducer;
  readonly #remover: JobRemover;
  readonly #workers: QueueWorkers;
  #progress: readonly PartitionProgress[] = [];
  #isFinished = false;
  readonly #pause: SwitchedSetting;
  readonly #denial: SwitchedSetting;
  readonly #otherRetention: SwitchedSetting;

  constructor(options: JobQueueOptions) {
    const { plan, queue, world, clientOptions } = options;
    const group = queue.declaration === "group" ? "senders" : TOPIC;
    const admin = new QueueAdmin({ ...clientOptions("queue admin"), topic: TOPIC, group });
    this.#options = options;
    this.#group = group;
    this.#hasClockFaults = hasClockFaults(plan);
    this.#admin = admin;
    const jobs = { partitions: queue.partitions, valueBytes: queue.valueBytes, hasClockFaults: this.#hasClockFaults };
    const immediate = { ...clientOptions("immediate"), topic: TOPIC, intervalMs: queue.immediateIntervalMs };
    const delayed = { ...clientOptions("delayed"), topic: SCHEDULE_TOPIC, intervalMs: queue.delayedIntervalMs };
    this.#immediate = new ImmediateProducer({ ...immediate, ...jobs });
    this.#delayed = new DelayedProducer({ ...delayed, ...jobs });
    const removal = { ...clientOptions("remover"), topic: TOPIC, group, jobs: this.#immediate.jobs };
    this.#remover = new JobRemover(removal, clientOptions("remover admin"));
    this.#workers = new QueueWorkers({ workers: queue.workers, world, group, topic: TOPIC, clientOptions });
    this.#pause = new SwitchedSetting({
      world,
      rest: queue.pauses,
      isOn: ({ groupConfigs }) => groupConfigs.get(group)?.configs.get(QUEUE_PAUSED_TOPICS) === TOPIC,
      request: (isOn) => admin.setPaused(isOn),
    });
    this.#denial = new SwitchedSetting({
      world,
      rest: queue.denials,
      // The other ACL allows everything.
      isOn: ({ access }) => access.acls.size > 1,
      request: (isOn) => admin.setWriteDenied(isOn),
    });
    this.#otherRetention = new SwitchedSetting({
      world,
      rest: queue.otherRetention,
      isOn: ({ topics, topicIdByName }) =>
        topics.get(topicIdByName.get(TOPIC) ?? "")?.configs.get("retention.ms") !== this.#retention()["retention.ms"],
      request: (isOn) => admin.configure("topic", this.#retention(isOn)),
    });
  }

  /** The topics that must exist before {@link configure}. */
  get topics(): TopicSpec[] {
    const { plan, queue } = this.#options;
    const { replicationFactor } = plan.knobs;
    const declared = queue.declaration !== "earlierRelease" && { [QUEUE_ENABLE]: "true" };
    const jobs = { [SCHEDULE_SOURCE]: SCHEDULE_TOPIC, ...declared, ...this.#retention() };
    const schedule = { [SCHEDULE_TARGET]: TOPIC, "cleanup.policy": "compact", "delete.retention.ms": "3600000" };
    // A batch of dead letters must fit in a segment and in a journal file.
    const sizes = { "segment.bytes": "1048576", "max.message.bytes": "8192" };
    const deadLetters = { ...sizes, "errors.deadletterqueue.group.enable": "true" };
    return [
      { name: TOPIC, partitions: queue.partitions, replicationFactor, configs: jobs },
      { name: SCHEDULE_TOPIC, partitions: 1, replicationFactor, configs: schedule },
      { name: this.#deadLetterTopic, partitions: 1, replicationFactor, configs: deadLetters },
    ];
  }

  /** Sets the group's configurations and the first ACL, retrying until {@link isConfigured}. */
  configure(): void {
    simulatedScope(this.#options.world.queue).run(this.#configure());
  }

  start(): void {
    const settings = [this.#pause, this.#denial, this.#otherRetention];
    for (const part of [this.#immediate, this.#delayed, this.#remover, this.#workers, ...settings]) part.start();
  }

  /** Waits until all jobs have ended, checks how, and waits for retention. The cluster must be healthy and calm. */
  finish(): void {
    const { world, until } = this.#options;
    this.#immediate.stop();
    this.#delayed.stop();
    this.#remover.stop();
    until("a removal does not end", () => (this.#remover.idle ? null : "its client waits"));
    until("a queue cannot be written", () => (this.#immediate.idle ? null : "its producer waits"));
    until("delayed jobs are not delivered", () =>
      this.#delayed.idle ? whyScheduleIsLate(world, this.#hasClockFaults) : "some are still listed",
    );
    this.#workers.arrive();
    simulatedScope(world.queue).run(this.#watchProgress());
    until("a queue does not drain", () => this.#whyNotDrained());
    this.#isFinished = true;
    this.#workers.kill();
    this.#check();
    until("retention does not delete finished jobs", () => this.#whyRetained());
  }

  get #deadLetterTopic(): string {
    return this.#options.queue.deadLetters === "derived" ? defaultDeadLetterTopic(TOPIC) : "dlq.failed";
  }

  /** Retention is by time or by size. It ends by size if a clock is wrong, because nothing may expire then. */
  #retention(isOther = false): Record<string, string> {
    const { ageMs, sizeBytes, endsBySize } = this.#options.queue.retention;
    const isBySize = (endsBySize || this.#hasClockFaults) !== isOther;
    return { "retention.ms": `${isBySize ? -1 : ageMs}`, "retention.bytes": `${isBySize ? sizeBytes : -1}` };
  }

  *#configure(): Task {
    const { declaration, deadLetters } = this.#options.queue;
    const configs = {
      ...(declaration === "group" && { [QUEUE_TOPICS]: TOPIC }),
      ...(declaration === "earlierRelease" && { "share.auto.offset.reset": "earliest" }),
      ...(deadLetters === "configured" && {
        "errors.deadletterqueue.topic.name": this.#deadLetterTopic,
        "errors.deadletterqueue.copy.record.enable": "true",
      }),
    };
    const hasConfigs = Object.keys(configs).length > 0;
    while (hasConfigs && !(yield* this.#admin.configure("group", configs))) yield* sleep(POLL_INTERVAL_MS);
    while (!(yield* this.#admin.allowAll())) yield* sleep(POLL_INTERVAL_MS);
    this.isConfigured = true;
  }

  *#watchProgress(): Task {
    const admin = new ShareAdmin({ ...this.#options.clientOptions("queue watcher"), group: this.#group });
    while (!this.#isFinished) {
      this.#progress = yield* admin.progress();
      yield* sleep(POLL_INTERVAL_MS);
    }
  }

  #partitions(): { readonly topicId: string; readonly partition: number }[] {
    const topics = [...this.#options.world.invariants.newestImage!.topics.values()];
    const { topicId, partitions } = topics.find(({ name }) => name === TOPIC)!;
    return partitions.map(({ partition }) => ({ topicId, partition }));
  }

  #whyNotDrained(): string | null {
    const { replicas, deletions } = this.#options.world.invariants;
    for (const key of this.#partitions()) {
      const endOffset = replicas.committedEndOffset(key);
      const progress = this.#progress.find(({ partition }) => partition === key.partition);
      // The stored start offset can stay before deleted records. The checks show whether those were finished.
      const startOffset = Math.max(progress?.startOffset ?? 0, deletions.startOffset(key));
      if (startOffset < endOffset) return `${TOPIC}-${key.partition} is at ${startOffset} of ${endOffset}`;
    }
    return null;
  }

  /** Retention by time deletes everything. By size, it keeps the segment in which the limit falls. */
  #whyRetained(): string | null {
    const { plan, world } = this.#options;
    const sizeBytes = Number(this.#retention()["retention.bytes"]);
    const bytesMax = sizeBytes < 0 ? 0 : sizeBytes + plan.knobs.segmentBytes;
    for (const id of world.cluster.ids) {
      for (const { topic, key, leadingEpoch, replica } of world.cluster.inspect(id)?.services.replicas.all() ?? []) {
        if (topic !== TOPIC || leadingEpoch === undefined) continue;
        const batches = world.invariants.replicas.shadowOf(replica.log)?.batches ?? [];
        const kept = batches.filter(({ lastOffset }) => lastOffset >= replica.logStartOffset);
        const bytes = kept.reduce((sum, batch) => sum + batch.sizeBytes, 0);
        if (bytes > bytesMax) return `${TOPIC}-${key.partition} has ${bytes} bytes from ${replica.logStartOffset} on`;
      }
    }
    return null;
  }

  #check(): void {
    const { queue, history, read } = this.#options;
    const jobs = [...this.#immediate.jobs, ...this.#delayed.jobs];
    const deadLetters = read(this.#deadLetterTopic, 1, "reader of dead letters")[0]!.records.map(deadLetterOf);
    const count = (fate: string) => jobs.filter((job) => job.fate === fate).length;
    const canceled = count("canceled") + count("replaced");
    this.stats = {
      jobs: count("accepted") + canceled,
      canceled,
      removed: jobs.filter(({ removedAtMs }) => removedAtMs !== undefined).length,
      denied: count("rejected"),
      deadLetters: deadLetters.length,
    };
    const anomaly = checkQueue({
      history,
      jobs,
      deadLetters,
      deliveryLimit: queue.workers.deliveryLimit,
      lockMs: queue.workers.lockMs,
      scheduledWrites: this.#delayed.acknowledgedWrites,
      pauses: this.#pause.periods,
      denials: this.#denial.periods,
      hasClockFaults: this.#hasClockFaults,
    });
    if (anomaly !== null) throw new Violation(...anomaly);
  }
}
