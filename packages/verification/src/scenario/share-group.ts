import { errorCodes } from "@chronik/kafka-protocol";
import type { Scope, Task } from "@chronik/wal/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { type ClientOptions, JobProducer, ShareAdmin, ShareWorker, type TopicSpec } from "../client/index.ts";
import type { PartitionProgress } from "../client/share/share-admin.ts";
import { simulatedScope } from "../client/simulated-scope.ts";
import type { DeadLetter, ShareEvidence } from "../history/evidence.ts";
import type { FinalLog, History, PolledRecord } from "../history/index.ts";
import type { SharePartition } from "../history/share-operation.ts";
import { demand } from "../invariants/index.ts";
import { TOPIC } from "./cluster-view.ts";
import type { Plan, SharePlan } from "./plan.ts";
import { isReset } from "./share-plan.ts";
import type { SimWorld } from "./sim-world.ts";
import { cleanConfigs } from "./unclean-plan.ts";

export interface ShareGroupOptions {
  readonly plan: Plan;
  readonly share: SharePlan;
  readonly world: SimWorld;
  readonly history: History;
  readonly clientOptions: (id: string) => ClientOptions;
}

const GROUP = "workers";
const JOB_TOPIC = "jobs";
const DEAD_LETTER_TOPIC = "dlq.workers";
const KEEP_ALL = { "retention.ms": "-1", "retention.bytes": "-1" };
/** The smallest that a topic can set. The plan's default may be too small for a batch. */
const SEGMENT_BYTES = "1048576";
const RESTART_MS = 50;
const POLL_INTERVAL_MS = 100;
/** TCP may still retransmit the bytes of an abandoned request for this long. */
export const LATE_BYTES_MS = 3000;
/** Allows for the fastest clock of any plan, and for timers that count whole milliseconds. */
const LOCK_FRACTION_MIN = 0.94;
/** A deletion fails with these if there is no state, for example because an earlier attempt has deleted it. */
const NO_STATE: ReadonlySet<unknown> = new Set([errorCodes.GROUP_ID_NOT_FOUND, errorCodes.UNKNOWN_TOPIC_OR_PARTITION]);

/** The share group of a run: its workers, which randomly leave, die and stall, and its operator. */
export class ShareGroup {
  isConfigured = false;
  /** Number of dead letters at the end. */
  deadLetterCount = 0;
  readonly #options: ShareGroupOptions;
  readonly #tasks: Scope;
  readonly #admin: ShareAdmin;
  readonly #jobs: JobProducer | null = null;
  readonly #workers: ShareWorker[] = [];
  /** By replica. One that has failed or restarted is a new object. */
  readonly #ledEpochs = new WeakMap<object, { readonly first: number; readonly last: number }>();
  #startCount = 0;
  /** Whether a worker that exits is replaced. */
  #isRunning = false;
  #isResetPending = false;
  #progress: readonly PartitionProgress[] = [];

  constructor(options: ShareGroupOptions) {
    const { plan, share, history, clientOptions } = options;
    this.#options = options;
    this.#tasks = simulatedScope(options.world.queue);
    this.#admin = new ShareAdmin({ ...clientOptions("share admin"), group: GROUP });
    const hasLargeJobs = share.deadLetterBytesMax !== undefined;
    if (isReset(share) || (share.operator === "none" && !hasLargeJobs)) return;
    // Once a worker has fetched from the topic, the group must receive all records of any later partition.
    const mayAddPartition = (topicId: string) =>
      share.operator === "addPartitions" &&
      history.of("share-fetch").some(({ partitions }) => partitions.some((where) => where.topicId === topicId));
    const behavior = { recreates: share.operator === "recreateTopic", mayAddPartition, hasLargeJobs };
    const configs = { ...KEEP_ALL, ...cleanConfigs(plan.knobs), "segment.bytes": SEGMENT_BYTES };
    const topic = { topic: JOB_TOPIC, replicationFactor: plan.knobs.replicationFactor, configs };
    this.#jobs = new JobProducer({ ...clientOptions("r0"), ...topic, ...behavior });
  }

  /** The topics that must exist before {@link configure}. */
  get topics(): TopicSpec[] {
    const { deadLetters, deadLetterBytesMax = 8192 } = this.#options.share;
    if (deadLetters === "off") return [];
    // A batch must fit in a journal file, so long ranges of copies have to be split.
    const sizes = { "segment.bytes": SEGMENT_BYTES, "max.message.bytes": `${deadLetterBytesMax}` };
    const configs = { ...KEEP_ALL, ...sizes, "errors.deadletterqueue.group.enable": "true" };
    const { replicationFactor } = this.#options.plan.knobs;
    return [{ name: DEAD_LETTER_TOPIC, partitions: 1, replicationFactor, configs }];
  }

  /** Sets the group's configurations, retrying until {@link isConfigured}. */
  configure(): void {
    this.#tasks.run(this.#configure());
  }

  start(): void {
    const { plan, share, world } = this.#options;
    this.#jobs?.start();
    this.#startWorkers();
    world.churn(GROUP, share.churnMs, (random) => this.#churn(random));
    if (!isReset(share)) return;
    this.#isResetPending = true;
    world.queue.after(plan.safetyMs / 2, () => this.#tasks.run(this.#reset()));
  }

  /** Stops writing jobs. */
  calm(): void {
    this.#jobs?.stop();
  }

  /** Polls the group's offsets for {@link whyNotDrained}, until {@link stop}. */
  watchProgress(): void {
    this.#tasks.run(this.#watchProgress());
  }

  /** The sum of the lags that were last reported. */
  get lag(): number {
    return this.#progress.reduce((sum, { lag }) => sum + Math.max(0, lag), 0);
  }

  /** Describes why the group has not finished all committed records, or returns null. */
  whyNotDrained(): string | null {
    if (this.#isResetPending) return "the group cannot be reset";
    if (this.#jobs?.idle === false) return `${JOB_TOPIC} cannot be written`;
    for (const where of this.#partitions()) {
      const { topic, topicId, partition } = where;
      const endOffset = this.#options.world.invariants.replicas.committedEndOffset(where);
      const known = this.#progress.find((each) => each.topicId === topicId && each.partition === partition);
      if (known === undefined) return `${topic}-${partition} has no start offset`;
      const { startOffset, lag } = known;
      if (startOffset < endOffset || lag !== 0)
        return `${topic}-${partition} is at ${startOffset} of ${endOffset}, lag ${lag}`;
    }
    return null;
  }

  stop(): void {
    this.#isRunning = false;
    for (const worker of this.#workers) worker.kill();
  }

  /**
   * @param final The clients' topic at the end, in both isolation levels.
   * @param read Reads all partitions of another topic.
   */
  evidence(
    final: { readonly logs: readonly FinalLog[]; readonly committedLogs: readonly FinalLog[] },
    read: (topic: string, partitionCount: number) => readonly FinalLog[],
  ): ShareEvidence {
    const { share } = this.#options;
    const { deliveryLimit, readCommitted, offsetReset } = share;
    const own = readCommitted ? final.committedLogs : final.logs;
    const partitions = this.#partitions();
    const jobs = this.#jobs === null ? [] : read(JOB_TOPIC, partitions.length - own.length);
    const logs = partitions.map((where) => {
      const log = (where.topic === TOPIC ? own : jobs)[where.partition]!;
      const isAdded = where.topic === JOB_TOPIC && where.partition > 0;
      // A delayed write may have been appended after the group had drained.
      const { startOffset } = this.#progress.find(
        (at) => at.topicId === where.topicId && at.partition === where.partition,
      )!;
      return { ...log, ...where, isAdded, records: log.records.filter(({ offset }) => offset < startOffset) };
    });
    const letters = share.deadLetters === "off" ? null : read(DEAD_LETTER_TOPIC, 1)[0]!.records.map(deadLetterOf);
    this.deadLetterCount = letters?.length ?? 0;
    const deadLetters = letters && { copiesRecords: share.deadLetters === "copies", letters };
    const lockMsMin = share.lockMs * LOCK_FRACTION_MIN;
    return { group: GROUP, lockMsMin, deliveryLimit, readCommitted, offsetReset, logs, deadLetters };
  }

  get #subscription(): string[] {
    return [TOPIC, ...(this.#jobs === null ? [] : [JOB_TOPIC])];
  }

  /** Returns the current partitions of the subscribed topics. */
  #partitions(): SharePartition[] {
    const topics = [...this.#options.world.invariants.newestImage!.topics.values()];
    return topics
      .filter(({ name }) => this.#subscription.includes(name))
      .flatMap(({ name: topic, topicId, partitions }) =>
        partitions.map(({ partition }) => ({ topic, topicId, partition })),
      );
  }

  *#configure(): Task {
    const { offsetReset, readCommitted, backoff, deadLetters } = this.#options.share;
    const configs = {
      "share.auto.offset.reset": offsetReset,
      "share.isolation.level": readCommitted ? "read_committed" : "read_uncommitted",
      "share.release.backoff.mode": backoff,
      "share.release.backoff.ms": "20",
      "share.release.backoff.max.ms": "60",
      ...(deadLetters !== "off" && {
        "errors.deadletterqueue.topic.name": DEAD_LETTER_TOPIC,
        "errors.deadletterqueue.copy.record.enable": `${deadLetters === "copies"}`,
      }),
    };
    while ((yield* this.#admin.configure(configs)) !== errorCodes.NONE) yield* this.#admin.sleep(POLL_INTERVAL_MS);
    this.isConfigured = true;
  }

  *#watchProgress(): Task {
    for (;;) {
      const progress = yield* this.#admin.progress();
      if (!this.#isRunning && !this.#isResetPending) return;
      this.#progress = this.#isResetPending ? [] : progress;
      yield* this.#admin.sleep(POLL_INTERVAL_MS);
    }
  }

  *#reset(): Task {
    const { share, world, history } = this.#options;
    const random = world.streams.stream("share operator");
    this.#isRunning = false;
    for (const worker of this.#workers) worker.stop();
    while (!this.#workers.every(({ idle }) => idle)) yield* this.#admin.sleep(POLL_INTERVAL_MS);
    const endOffsets = this.#partitions().map((where) => world.invariants.replicas.committedEndOffset(where));
    const startOffsets = share.operator === "alterOffsets" ? endOffsets.map((end) => random.below(end + 1)) : null;
    const attempt = () => {
      if (startOffsets !== null) return this.#admin.alterOffsets(TOPIC, startOffsets);
      return share.operator === "deleteOffsets" ? this.#admin.deleteOffsets(TOPIC) : this.#admin.deleteGroup();
    };
    for (;;) {
      const result = yield* attempt();
      if (result === errorCodes.NONE || (startOffsets === null && NO_STATE.has(result))) break;
      // A lost attempt must not reset the group a second time after the workers have started again.
      while (result === "lost" && !world.isCalm) yield* this.#admin.sleep(POLL_INTERVAL_MS);
      yield* this.#admin.sleep(result === "lost" ? LATE_BYTES_MS : POLL_INTERVAL_MS);
    }
    history.done("share admin", { f: "share-reset", group: GROUP, startOffsets });
    this.#isResetPending = false;
    this.#startWorkers();
  }

  #startWorkers(): void {
    this.#isRunning = true;
    for (let slot = 0; slot < this.#options.share.workers; slot++) this.#startWorker(slot);
  }

  #startWorker(slot: number): void {
    const { share, world, clientOptions } = this.#options;
    const worker = new ShareWorker({
      ...share,
      ...clientOptions(`w${slot}-${this.#startCount++}`),
      group: GROUP,
      topics: this.#subscription,
      isCalm: () => world.isCalm,
      leaderEpochOf: (node, where) => this.#firstLeaderEpoch(node, where),
    });
    this.#workers[slot] = worker;
    worker.onIdle = () => {
      world.queue.after(RESTART_MS, () => {
        if (this.#isRunning && this.#workers[slot] === worker) this.#startWorker(slot);
      });
    };
    worker.start();
  }

  /**
   * Returns the first of the consecutive epochs in which the node was seen to lead the partition, or null if it does
   * not lead. No other node can have led in between, so its locks must still hold.
   */
  #firstLeaderEpoch(node: number, { topicId, partition }: SharePartition): number | null {
    const replica = this.#options.world.cluster.inspect(node)?.services.replicas.partition(topicId, partition);
    const last = replica?.leadingEpoch;
    if (replica === undefined || last === undefined) return null;
    const seen = this.#ledEpochs.get(replica);
    const first = seen !== undefined && last <= seen.last + 1 ? seen.first : last;
    this.#ledEpochs.set(replica, { first, last });
    return first;
  }

  #churn(random: SeededRandom): void {
    const worker = random.pick(this.#workers);
    const action = random.pick(["stop", "kill", "pause"] as const);
    worker[action]();
    if (action === "kill") worker.onIdle();
    if (action === "pause") this.#options.world.queue.after(random.pick([100, 500, 2000]), () => worker.resume());
  }
}

export function deadLetterOf({ offset: at, value, headers }: PolledRecord): DeadLetter {
  const header = (name: string) => {
    const text = headers?.[`__dlq.errors.${name}`];
    demand(text !== undefined, "a dead letter lacks a header", () => `${name} at offset ${at}`);
    return text!;
  };
  const [partition, offset, deliveryCount] = ["partition", "offset", "delivery.count"].map((name) =>
    Number(header(name)),
  );
  return { topic: header("topic"), partition: partition!, offset: offset!, deliveryCount: deliveryCount!, value };
}
