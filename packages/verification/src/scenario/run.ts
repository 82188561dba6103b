import { Admin, LogReader, type LogReaderOptions, OffsetsReader, TimeReader, type TopicSpec } from "../client/index.ts";
import { checkHistory, type Evidence, type FinalLog, History, timeQueries, whyTimeIsWrong } from "../history/index.ts";
import { demand, Violation } from "../invariants/index.ts";
import { readLimitMs, tieringConfigs } from "./backup/backup-plan.ts";
import { checkRestores } from "./backup/check-restores.ts";
import { DeletingClient } from "./backup/deleting-client.ts";
import { THROTTLED_TOPIC_CONFIGS, throttleUntil } from "./balancing.ts";
import { ClusterView, TOPIC } from "./cluster-view.ts";
import { startOnEmptyDisks } from "./empty-disks.ts";
import { FaultInjector } from "./fault-injector.ts";
import { abortUndecidedTransactions } from "./hanging-transactions.ts";
import { lossEvidence } from "./loss-evidence.ts";
import { recoverFrom } from "./operator.ts";
import type { RunStats } from "./outcome.ts";
import type { Plan } from "./plan.ts";
import { JobQueue } from "./queue/job-queue.ts";
import { queuePlanOf } from "./queue/queue-plan.ts";
import { rollBack } from "./rollback.ts";
import { schedulePlanOf } from "./schedule-plan.ts";
import { ScheduledJobs } from "./scheduled-jobs.ts";
import { LATE_BYTES_MS, ShareGroup } from "./share-group.ts";
import { sharePlanOf } from "./share-plan.ts";
import { SimWorld } from "./sim-world.ts";
import { cleanConfigs, uncleanConfigs } from "./unclean-plan.ts";
import { WatchedHistory } from "./watched-history.ts";
import { Workload } from "./workload.ts";

/** After half of `healMs`, a share group must reduce its lag to this fraction in each further half. */
const DRAIN_FACTOR = 0.75;
/** The number of these halves within which it must reach a lag of 0. */
const DRAIN_PERIODS_MAX = 6;
/** A fault with a negative time starts at `START_MS + atMs` after the start of the run. */
const START_MS = 1000;
/** Polling interval for conditions that are expensive to evaluate. */
const POLL_INTERVAL_MS = 25;
/**
 * How long a cluster that has lost most disks is observed, to check that it commits nothing and keeps its remaining
 * data.
 */
const WAIT_MS = 15_000;
/** Longer than the timeout of any transaction in a plan with unclean elections. */
const HANGING_MS = 8000;
/** More events than this in one simulated millisecond indicate a livelock. */
const EVENTS_PER_MS_MAX = 200_000;

/**
 * One run of a plan. The cluster starts, and clients work under faults while the safety invariants are checked. Then
 * all faults end, and leaders, replicas and clients must recover within a time limit. Finally, the clients' history is
 * checked against the logs.
 */
export class Run {
  readonly world: SimWorld;
  readonly history: WatchedHistory;
  readonly #plan: Plan;
  readonly #view: ClusterView;
  readonly #workload: Workload;
  readonly #injector: FaultInjector;
  readonly #shareGroup: ShareGroup | undefined;
  readonly #scheduledJobs: ScheduledJobs | undefined;
  readonly #jobQueue: JobQueue | undefined;
  readonly #deleting: DeletingClient | undefined;
  /** Id of the clients' topic; null until it exists. */
  #topicId: string | null = null;
  #hasRecoveredQuorum = false;
  #restoredRecords: number | undefined;
  #checkedAtMs = -1;
  #eventsAtMs = 0;

  constructor(plan: Plan, options: { trace: boolean; report?: boolean }) {
    this.#plan = plan;
    this.world = new SimWorld(plan, options);
    const { queue } = this.world;
    const { deletions, replicas } = this.world.invariants;
    this.history = new WatchedHistory(queue, {
      committedEndOffset: (partition, topicId) => this.#everCommittedEndOffset(partition, topicId),
      stableOffset: (partition, topicId = this.#topicId!) => replicas.stableOffset({ topicId, partition }),
      isShareGroupReadCommitted: sharePlanOf(plan)?.readCommitted ?? false,
      deletedOffset: (key) => deletions.startOffset(key),
      deletionRequested: (partition, offset) => deletions.requested(this.#key(partition), offset),
      deletionPromised: (partition, offset) => deletions.promised(this.#key(partition), offset),
    });
    const { world, history } = this;
    this.#view = new ClusterView(world);
    this.#workload = new Workload(world, history, plan);
    this.#injector = new FaultInjector({ world, view: this.#view, workload: this.#workload, knobs: plan.knobs });
    const share = sharePlanOf(plan);
    const clientOptions = (id: string) => this.#workload.clientOptions(id);
    this.#shareGroup = share && new ShareGroup({ plan, share, world, history, clientOptions });
    const run = { plan, world, until: this.#until.bind(this), read: this.#readUnrecorded.bind(this) };
    const schedule = schedulePlanOf(plan);
    this.#scheduledJobs = schedule && new ScheduledJobs({ ...run, schedule, client: clientOptions("scheduler") });
    const jobQueue = queuePlanOf(plan);
    this.#jobQueue = jobQueue && new JobQueue({ ...run, queue: jobQueue, history, clientOptions });
    if (world.backup !== null && plan.knobs.backup?.deletesTopics) {
      this.#deleting = new DeletingClient({ plan, world, backup: world.backup, client: clientOptions("deleting") });
    }
  }

  get stats(): RunStats {
    const { recordsAcked, recordsConsumed } = this.history;
    const { begun: faultsBegun, skipped: faultsSkipped } = this.#injector;
    const stats = {
      events: this.world.queue.executed,
      faultsBegun,
      faultsSkipped,
      recordsAcked,
      recordsConsumed,
      ...(this.#scheduledJobs && { scheduledJobs: this.#scheduledJobs.deliveredCount }),
      ...(this.#jobQueue && { queue: this.#jobQueue.stats }),
      ...(this.#restoredRecords !== undefined && { restoredRecords: this.#restoredRecords }),
    };
    if (this.#shareGroup === undefined) return stats;
    const { shareDeliveries: deliveries, shareAcknowledged: acknowledged } = this.history;
    return { ...stats, share: { deliveries, acknowledged, deadLetters: this.#shareGroup.deadLetterCount } };
  }

  /** @throws {Violation} */
  execute(): void {
    this.#start();
    this.#underFaults();
    this.#injector.heal();
    this.world.backup?.store.heal();
    this.#workload.settle();
    if (this.#waitsForOperator()) this.#recoverQuorum();
    this.#heal();
    const committedLogs = this.#check();
    if (this.world.backup !== null) {
      this.#restoredRecords = checkRestores(this.world.backup, {
        plan: this.#plan,
        world: this.world,
        view: this.#view,
        history: this.history,
        committedLogs,
        expiry: this.#expiryEvidence(),
        groupIds: this.#workload.groupIds,
        wasRolledBack: this.#hasRecoveredQuorum,
        deleting: this.#deleting,
        until: (rule, missing) => this.#until(rule, missing, readLimitMs(this.#plan)),
        read: (topic, partitions, readCommitted = false) => {
          const history = new History(this.world.queue);
          return readCommitted
            ? this.#read(`tier reader of ${topic}`, { topic, partitions, readCommitted, history })
            : this.#readUnrecorded(topic, partitions);
        },
      });
    }
    const { rollback, emptyDisks, knobs } = this.#plan;
    const context = { world: this.world, view: this.#view, until: this.#until.bind(this) };
    if (rollback !== undefined) rollBack(rollback, { ...context, workload: this.#workload });
    else if (emptyDisks !== undefined) startOnEmptyDisks(emptyDisks, { ...context, voterCount: knobs.nodeCount });
  }

  #start(): void {
    const { cluster, queue } = this.world;
    for (const fault of this.#plan.faults) {
      if (fault.atMs < 0) queue.at(START_MS + fault.atMs, () => this.#injector.begin(fault));
    }
    cluster.startAll();
    this.#untilStarted("the cluster does not start", () => (this.#view.allServing ? null : this.#view.whyUnhealthy()));
    this.#createTopic(this.#clientsTopic(), "setup");
    if (this.#shareGroup !== undefined) this.#setUp(this.#shareGroup);
    if (this.#jobQueue !== undefined) this.#setUp(this.#jobQueue);
    for (const topic of this.#scheduledJobs?.topics ?? []) this.#createOtherTopic(topic);
    this.#untilStarted("the cluster does not start", () => this.#view.whyUnhealthy());
    // Cache the id, because no node may be up later when a client receives a response.
    this.#topicId = this.#view.image!.topicIdByName.get(TOPIC)!;
  }

  #setUp(group: ShareGroup | JobQueue): void {
    for (const topic of group.topics) this.#createOtherTopic(topic);
    group.configure();
    this.#untilStarted("a group cannot be configured", () => (group.isConfigured ? null : "the share group"));
  }

  #clientsTopic(): TopicSpec {
    const { partitionCount: partitions, replicationFactor, ...knobs } = this.#plan.knobs;
    const configs = {
      "cleanup.policy": knobs.compacted ? "compact" : "delete",
      ...uncleanConfigs(this.#plan.knobs),
      ...(knobs.flushMessages > 1 && { "flush.messages": `${knobs.flushMessages}` }),
      ...(knobs.allowsLeaderOnlyAcks && { "leader.only.acks.enable": "true" }),
      ...(knobs.throttle && THROTTLED_TOPIC_CONFIGS),
      ...tieringConfigs(knobs),
    };
    return { name: TOPIC, partitions, replicationFactor: knobs.uncleanTopic?.replicas ?? replicationFactor, configs };
  }

  #createOtherTopic(topic: TopicSpec): void {
    const configs = { ...topic.configs, ...cleanConfigs(this.#plan.knobs) };
    this.#createTopic({ ...topic, configs }, `setup of ${topic.name}`);
  }

  #createTopic(topic: TopicSpec, clientId: string): void {
    const admin = new Admin({ ...this.#workload.clientOptions(clientId), timeoutMs: this.#plan.healMs });
    let created = false;
    admin.start();
    const create = () =>
      admin.createTopic(topic, (is) => {
        created = is;
        // Creation fails while the metadata log has no leader.
        if (is) admin.stop();
        else this.world.queue.after(POLL_INTERVAL_MS, create);
      });
    create();
    this.#untilStarted("no topic can be created", () => (created ? null : "the topic does not exist"));
  }

  /** Most disks may be lost during startup, in which case the cluster needs an operator there too. */
  #untilStarted(otherwise: string, missing: () => string | null): void {
    const waitMs = Math.min(WAIT_MS, this.#plan.healMs);
    if (this.#missingAfter(waitMs, missing) !== null && this.#waitsForOperator()) this.#recoverQuorum();
    this.#until(otherwise, missing);
  }

  #underFaults(): void {
    const { queue } = this.world;
    const startMs = queue.nowMs;
    for (const fault of this.#plan.faults) {
      if (fault.atMs >= 0) queue.at(startMs + fault.atMs, () => this.#injector.begin(fault));
    }
    const { throttle } = this.#plan.knobs;
    if (throttle !== undefined) throttleUntil(this.world, throttle, startMs + this.#plan.safetyMs);
    this.#workload.start();
    this.#shareGroup?.start();
    this.#scheduledJobs?.start();
    this.#jobQueue?.start();
    this.#deleting?.start();
    queue.runUntil(() => this.#checkProgress(), this.#plan.safetyMs);
    this.#until("an accident does not end", () => (this.#injector.accidents.isInProgress ? "nodes are down" : null));
  }

  /** Returns whether the cluster is stuck because a majority of disks was lost. */
  #waitsForOperator(): boolean {
    const { accidents } = this.#injector;
    if (!accidents.awaitsOperator) return false;
    return this.#missingAfter(WAIT_MS, () => (accidents.isRecovered() ? null : "most disks")) !== null;
  }

  /** Checks that the surviving nodes have all committed data, and recovers the quorum from them. */
  #recoverQuorum(): void {
    const { cluster, invariants, streams } = this.world;
    const { intactNodes } = this.#injector.accidents;
    const lost = invariants.whatIsLost(intactNodes);
    demand(lost === null, "the surviving nodes lack committed data", () => lost!);
    recoverFrom(
      intactNodes.map((id) => cluster.machine(id)),
      streams.stream("operator"),
    );
    this.#hasRecoveredQuorum = true;
    this.#view.recoveredFrom(intactNodes);
  }

  #heal(): void {
    this.#until("the cluster does not become healthy again", () => this.#view.whyUnhealthy());
    this.#workload.calm();
    this.#shareGroup?.calm();
    const { producers, admins, movers, groups, consumers } = this.#workload;
    this.#until("a client never receives a response", () => {
      const waiting = [...producers, ...admins, ...movers].find((client) => !client.idle);
      return waiting === undefined ? null : `${waiting.id} waits`;
    });
    if (this.#plan.knobs.autoRebalanceMovesMax !== undefined) {
      this.#until("an automatic rebalance does not complete", () => {
        const pending = this.#view.image?.pendingRebalance;
        return pending === undefined ? this.#view.whyUnhealthy() : `it is pending for nodes ${pending.joined}`;
      });
    }
    this.#scheduledJobs?.finish();
    this.#jobQueue?.finish();
    const openTransaction = () => this.#view.openTransaction();
    if (this.#plan.knobs.uncleanTopic !== undefined && this.#missingAfter(HANGING_MS, openTransaction) !== null) {
      abortUndecidedTransactions(this.world);
    }
    this.#until("a transaction stays open", openTransaction);
    this.#keepAll();
    this.world.queue.runUntil(() => this.#checkProgress(), LATE_BYTES_MS);
    const { partitionCount } = this.#plan.knobs;
    this.#until("a group does not become stable", () => {
      const unstable = groups.find((group) => !group.isStable(partitionCount));
      return unstable === undefined ? null : `${unstable.groupId} is not stable`;
    });
    this.#until("a consumer does not reach the end", () => {
      for (let partition = 0; partition < partitionCount; partition++) {
        const endOffset = this.world.invariants.replicas.committedEndOffset(this.#key(partition));
        const behind = consumers.find((consumer) => (consumer.position(partition) ?? 0) < endOffset);
        if (behind !== undefined) {
          return `${behind.id} is at ${behind.position(partition)} of ${endOffset} in partition ${partition}`;
        }
      }
      return null;
    });
    if (this.#shareGroup !== undefined) this.#drain(this.#shareGroup);
    this.#until("replicas do not converge", () => this.#whyReplicasDiffer());
  }

  #drain(group: ShareGroup): void {
    group.watchProgress();
    // Workers with small fetches on a slow network need longer for a large backlog, but they reduce it steadily.
    let lag = Number.POSITIVE_INFINITY;
    for (let period = 1; this.#missingAfter(this.#plan.healMs / 2, () => group.whyNotDrained()) !== null; period++) {
      const mayContinue = period < DRAIN_PERIODS_MAX && group.lag < lag * DRAIN_FACTOR;
      demand(mayContinue, "a share group does not drain", () => `${group.whyNotDrained()}`);
      lag = group.lag;
    }
    group.stop();
  }

  /** Disables retention, so that the remaining records can be compared. */
  #keepAll(): void {
    const admin = new Admin({ ...this.#workload.clientOptions("keeper"), timeoutMs: this.#plan.healMs });
    admin.start();
    let count = 0;
    for (const name of ["retention.ms", "retention.bytes"]) {
      admin.alterTopic(TOPIC, [name, "-1"], (altered) => {
        if (altered) count++;
      });
    }
    this.#until("a topic cannot be configured", () => (count === 2 ? null : "retention is still enabled"));
    admin.stop();
  }

  /** Checks that the clients' observations are consistent with each other and with the final logs. Returns the committed ones. */
  #check(): readonly FinalLog[] {
    const logs = this.#readLogs("reader");
    const committedLogs = this.#readLogs("committed reader", true);
    this.#readCommitted();
    const topics = [...this.#view.image!.topics.values()];
    const topicsAtEnd = new Map(topics.map(({ name, partitions }) => [name, partitions.length]));
    const { compacted } = this.#plan.knobs;
    const configsAtEnd = new Map(topics.map(({ name, configs }) => [name, configs]));
    const share = this.#shareGroup?.evidence({ logs, committedLogs }, (...what) => this.#readUnrecorded(...what));
    const atEnd = { logs, committedLogs, topicsAtEnd, configsAtEnd, share };
    const [first] = checkHistory({
      history: this.history,
      ...atEnd,
      ...lossEvidence(this.world.invariants, this.#topicId!),
      compacted,
      expiry: this.#expiryEvidence(),
      ...this.#leaderEvidence(),
    });
    if (first === undefined) {
      this.#lookUpTimes(logs);
      return committedLogs;
    }
    const { operations } = first;
    const shown = operations.slice(0, 6).map((operation) => JSON.stringify(operation));
    throw new Violation(first.name, [first.detail, ...shown].join("\n    "));
  }

  #expiryEvidence(): Evidence["expiry"] {
    const { expiry } = this.#plan.knobs;
    return expiry && { ...expiry, all: this.world.invariants.expiries.all };
  }

  /** What the leaders of the clients' topic had and knew. No other topic in the history is compacted. */
  #leaderEvidence(): Pick<Evidence, "compactedAtMs" | "forgottenBelow" | "mayLoseUnreplicated"> {
    const leadersOf = ({ topic, partition }: { topic: string; partition: number }) =>
      topic === TOPIC ? this.world.invariants.replicas.leaderHistory(this.#key(partition)) : null;
    return {
      compactedAtMs: (where, offset) => leadersOf(where)?.compactedAtMs(offset) ?? Number.POSITIVE_INFINITY,
      forgottenBelow: (where, offset) => leadersOf(where)?.forgottenBelow(offset) ?? 0,
      // With acks=0, a broken connection loses records too.
      mayLoseUnreplicated: (send) =>
        send.acks === 0 || send.invokedAtMs <= (leadersOf(send)?.contestedAtMs ?? Number.POSITIVE_INFINITY),
    };
  }

  /** Checks the time indexes, which have been through the same faults. */
  #lookUpTimes(logs: readonly FinalLog[]): void {
    const reader = new TimeReader({ ...this.#workload.clientOptions("time reader"), topic: TOPIC });
    const queries = logs.flatMap(timeQueries);
    reader.start();
    for (const query of queries) reader.lookUp(query);
    this.#until("offsets cannot be looked up by time", () =>
      reader.results.length === queries.length ? null : "the reader is not done",
    );
    reader.stop();
    for (const result of reader.results) {
      const why = whyTimeIsWrong(result, logs[result.partition]!, this.#plan.knobs.compacted);
      demand(why === null, "a lookup by time returns the wrong record", () => why!);
    }
  }

  #readLogs(name: string, readCommitted = false): readonly FinalLog[] {
    const logs = this.#read(name, { topic: TOPIC, partitions: this.#plan.knobs.partitionCount, readCommitted });
    return logs.map((log) => this.#withoutDeleted(log));
  }

  /** Reads a topic whose writes are not in the history. Its reads must not be either, or they would be anomalies. */
  #readUnrecorded(topic: string, partitions: number, name = `reader of ${topic}`): readonly FinalLog[] {
    const history = new History(this.world.queue);
    const logs = this.#read(name, { topic, partitions, history });
    for (const { process, name, detail } of history.of("report")) this.history.report(process, name, detail);
    return logs;
  }

  #read(
    name: string,
    what: Pick<LogReaderOptions, "topic" | "partitions" | "readCommitted"> & { history?: History },
  ): readonly FinalLog[] {
    let logs: readonly FinalLog[] | null = null;
    const reader = new LogReader({
      ...this.#workload.clientOptions(name),
      ...what,
      onDone: (done) => {
        logs = done;
      },
    });
    reader.start();
    const missing = () => (logs === null ? "the reader is not done" : null);
    this.#until("the logs cannot be read to their ends", missing, readLimitMs(this.#plan));
    return logs!;
  }

  /**
   * A leader may still have records that an earlier leader deleted without notifying it. Consumers may have skipped
   * those.
   */
  #withoutDeleted(log: FinalLog): FinalLog {
    const { partition, records } = log;
    const deleted = this.world.invariants.deletions.startOffset(this.#key(partition));
    const startOffset = Math.max(log.startOffset, deleted);
    return { ...log, startOffset, records: records.filter(({ offset }) => offset >= startOffset) };
  }

  #readCommitted(): void {
    for (const group of this.#workload.groupIds) {
      let done = false;
      const reader = new OffsetsReader({
        ...this.#workload.clientOptions(`offsets of ${group}`),
        group,
        topic: TOPIC,
        partitions: this.#plan.knobs.partitionCount,
        onDone: () => {
          done = true;
        },
      });
      reader.start();
      this.#until("committed offsets cannot be read", () => (done ? null : `those of ${group}`));
    }
  }

  /** Describes how the replicas differ, or returns null if all are identical and fully committed. */
  #whyReplicasDiffer(): string | null {
    const { cluster } = this.world;
    const ends = new Map<string, number>();
    for (const id of cluster.ids) {
      const node = cluster.inspect(id);
      if (node === null) return `node ${id} is down`;
      for (const { key, topic, highWatermark, replica } of node.services.replicas.all()) {
        const name = `${topic}-${key.partition}`;
        const endOffset = ends.getOrInsert(name, replica.logEndOffset);
        if (replica.logEndOffset !== endOffset) return `${name} ends at ${endOffset} and at ${replica.logEndOffset}`;
        if (highWatermark !== endOffset) return `${name} on node ${id}: ${highWatermark} of ${endOffset} are committed`;
      }
    }
    return null;
  }

  /** Identifies a partition of the clients' topic, once that exists. */
  #key(partition: number) {
    return { topicId: this.#topicId!, partition };
  }

  #everCommittedEndOffset(partition: number, otherTopicId?: string): number {
    const { replicas } = this.world.invariants;
    // A fault's own producer may get a response while the cluster is still starting.
    const topicId = otherTopicId ?? this.#topicId ?? this.#view.image?.topicIdByName.get(TOPIC);
    return topicId === undefined ? 0 : replicas.everCommittedEndOffset({ topicId, partition });
  }

  /** Advances time until `missing` returns null, and reports a violation of `rule` if it never does. */
  #until(rule: string, missing: () => string | null, limitMs = this.#plan.healMs): void {
    const why = this.#missingAfter(limitMs, missing);
    demand(why === null, rule, () => `after ${limitMs} ms: ${why}`);
  }

  /** Advances time until `missing` returns null or `limitMs` has passed, and returns its last result. */
  #missingAfter(limitMs: number, missing: () => string | null): string | null {
    const { queue } = this.world;
    let why: string | null = "";
    let pollAtMs = 0;
    const isDone = () => {
      this.#checkProgress();
      if (queue.nowMs < pollAtMs) return false;
      pollAtMs = queue.nowMs + POLL_INTERVAL_MS;
      why = missing();
      return why === null;
    };
    return queue.runUntil(isDone, limitMs) ? null : why;
  }

  /** Throws on a livelock. Always returns false, so that it can serve as a `runUntil` condition. */
  #checkProgress(): boolean {
    const { nowMs, executed } = this.world.queue;
    if (nowMs >= this.#checkedAtMs + 1) {
      this.#checkedAtMs = nowMs;
      this.#eventsAtMs = executed;
    }
    const events = executed - this.#eventsAtMs;
    demand(events < EVENTS_PER_MS_MAX, "the run is livelocked", () => `${events} events in a millisecond`);
    return false;
  }
}
