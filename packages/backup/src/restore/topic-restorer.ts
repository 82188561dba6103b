import {
  command,
  createFinding,
  type Finding,
  type GroupProgress,
  type Partition,
  storedTopic,
  type TopicImage,
  topicArgument,
  topicNamed,
} from "@chronik/broker/internal";
import { mapTasks, type Scope, sleep, type Task } from "@chronik/wal/internal";
import { gapBatches } from "../bucket/chain-reader.ts";
import { chainKey, Point } from "../bucket/point.ts";
import { BackupError, isDamage } from "../error.ts";
import type { RestoreProgress } from "../messages.ts";
import { type BackupNode, liveNodes } from "../node.ts";
import type { Sealer } from "../sealed/sealer.ts";
import { attempt } from "../task-errors.ts";
import { append, fillPartition } from "./topic-filler.ts";
import { groupConfigCommands } from "./topic-group-configs.ts";
import { readGroups, type StoredTopic, writeGroups } from "./topic-groups.ts";
import { divideBeforeOutbox, settleOutbox } from "./topic-outbox.ts";
import { inRestoredLog, isRedriveGroup } from "./topic-redrives.ts";
import { deliveryDetector } from "./topic-schedules.ts";
import { sourceOf } from "./topic-source.ts";

const POLL_MS = 200;
const RETRY_MS = 2000;
/** Each attempt downloads a corrupt object again, so the delay doubles up to this limit. */
const DAMAGE_RETRY_MS_MAX = 30_000;
const PARTITIONS_AT_ONCE = 4;

/** This node's work on one topic. */
interface Work {
  readonly scope: Scope;
  /** The leader epoch in which each partition was completed. */
  readonly finished: Map<Partition, number>;
  restoredBytes: number;
  problem: string | null;
  /** False after one failed request or a change of the leader, which the next attempt usually overcomes. */
  isStalled: boolean;
  /** Why this node, as the controller, cannot restore the groups. */
  groupProblem: string | null;
  /** Like {@link isStalled}, for the groups. */
  areGroupsStalled: boolean;
}

/**
 * Fills the partitions that this node leads of the topics being restored. Meanwhile the controller restores the groups,
 * and it opens a topic when both are complete. A new controller repeats that, which changes no group that is restored.
 */
export class TopicRestorer {
  readonly #node: BackupNode;
  readonly #sealer: Sealer;
  readonly #work = new Map<string, Work>();

  constructor(node: BackupNode, sealer: Sealer) {
    this.#node = node;
    this.#sealer = sealer;
  }

  /** Call this with every topic that is created or changed, and with the id of every deleted one. */
  topicChanged(topicId: string): void {
    const { host } = this.#node;
    const topic = host.image().topics.get(topicId);
    if (topic?.restore === undefined) {
      this.#work.get(topicId)?.scope.close();
      this.#work.delete(topicId);
    } else if (!this.#work.has(topicId)) {
      const scope = this.#node.createScope();
      const work: Work = {
        scope,
        finished: new Map(),
        restoredBytes: 0,
        problem: null,
        isStalled: false,
        groupProblem: null,
        areGroupsStalled: false,
      };
      this.#work.set(topicId, work);
      for (const task of [this.#fill(topic, work), this.#finish(topic, work)]) {
        work.scope.run(task);
      }
    }
  }

  stop(): void {
    for (const { scope } of this.#work.values()) scope.close();
  }

  localProgress(topicId: string): RestoreProgress {
    const {
      finished = new Map<Partition, number>(),
      restoredBytes = 0,
      problem = null,
      groupProblem = null,
    } = this.#work.get(topicId) ?? {};
    const current = [...finished].filter(([partition, epoch]) => partition.leadingEpoch === epoch);
    return { finished: current.map(([{ key }]) => key.partition), restoredBytes, problem: problem ?? groupProblem };
  }

  *progress(topicId: string): Task<RestoreProgress> {
    const node = this.#node;
    const nodes = liveNodes(node.host.image());
    const results = yield* mapTasks(nodes, nodes.length, (id) =>
      attempt(node.ask(id, { kind: "restoreProgress", topicId })),
    );
    const all = results.map((result) =>
      result instanceof BackupError ? { finished: [], restoredBytes: 0, problem: result.message } : result,
    );
    return {
      finished: [...new Set(all.flatMap(({ finished }) => finished))],
      restoredBytes: all.reduce((sum, { restoredBytes }) => sum + restoredBytes, 0),
      problem: all.find((each) => each.problem !== null)?.problem ?? null,
    };
  }

  *findings(): Iterable<Finding> {
    const { host } = this.#node;
    for (const [topicId, work] of this.#work) {
      const topic = host.image().topics.get(topicId)?.name;
      if (topic === undefined) continue;
      yield createFinding("restoringTopic", {
        topic,
        message: `topic ${topic} is being restored`,
        advice: "clients can use it when the restore is complete",
      });
      const reason = (work.isStalled ? work.problem : null) ?? (work.areGroupsStalled ? work.groupProblem : null);
      if (reason === null) continue;
      yield createFinding("stalledRestore", {
        isLocal: true,
        topic,
        commands: [command("topics", "delete", ...topicArgument(topic))],
        message: `node ${host.nodeId} cannot restore topic ${topic}: ${reason}`,
        advice: "the restore continues when the cause is resolved; to give up, delete the topic",
      });
    }
  }

  *#fill(topic: TopicImage, work: Work): Task {
    const node = this.#node;
    const sealer = this.#sealer;
    const { bucket } = node;
    const { point: object, topicId, committed, borrows, keepsDeliveries, plan } = sourceOf(topic)!;
    const onRestored = (bytes: number) => {
      work.restoredBytes += bytes;
      work.problem = null;
    };
    const isDue = (partition: Partition) =>
      partition.leadingEpoch !== undefined && work.finished.get(partition) !== partition.leadingEpoch;
    let retryMs = RETRY_MS;
    for (let point: Point | undefined; ;) {
      yield* sleep(work.problem === null ? POLL_MS : retryMs);
      const led = node.host.partitions().filter((each) => each.key.topicId === topic.topicId && isDue(each));
      try {
        if (led.length > 0) point ??= yield* Point.read(bucket, object);
        yield* mapTasks(led, PARTITIONS_AT_ONCE, function* (partition) {
          const { leadingEpoch, key } = partition;
          if (leadingEpoch === undefined) return;
          const source = chainKey({ topicId, partition: key.partition });
          const stored = point!.chain(source);
          const { local: chain, borrowed } = borrows
            ? yield* divideBeforeOutbox(bucket, topic, key.partition, point!)
            : { local: stored, borrowed: null };
          const keepsProducer = keepsDeliveries && deliveryDetector(node.host.ports.decompression);
          const from = { bucket, chain, committed: committed[source] ?? [], keepsProducer };
          yield* fillPartition(partition, { ...from, onRestored });
          const endOffset = partition.image.restoreGaps?.at(-1)?.endOffset ?? chain.endOffset;
          yield* append(partition, gapBatches(partition.replica.logEndOffset, endOffset, plan.timeMs));
          yield* settleOutbox(node, topic, partition, point!, endOffset);
          if (borrowed !== null && partition.image.sealed === undefined) {
            // The log has none of the markers of the borrowed transactions.
            const fields = { lastEpoch: -1, seamOffset: borrowed.endOffset, pin: object };
            yield* sealer.change(partition, (change) => change.commit(borrowed.spans, fields, stored.startOffset));
          }
          work.finished.set(partition, leadingEpoch);
        });
        work.problem = null;
      } catch (error) {
        const previous = work.problem;
        retryMs = previous !== null && isDamage(error) ? Math.min(2 * retryMs, DAMAGE_RETRY_MS_MAX) : RETRY_MS;
        work.problem = node.describe(error as Error);
        work.isStalled = previous !== null || isDamage(error);
        const isNew = previous === null || (isDamage(error) && previous !== work.problem);
        const fields = { topic: topic.name, reason: work.problem };
        if (isNew) node.host.ports.logger.warn("cannot restore a topic; retrying", fields);
      }
    }
  }

  *#finish(topic: TopicImage, work: Work): Task {
    const node = this.#node;
    const { host } = node;
    const { topicId } = topic;
    const { withGroups, companions = [] } = sourceOf(topic)!;
    if (withGroups) yield* this.#restoreGroups(topic, work);
    // Two topics can be each other's companions, so only those that wait for none are awaited.
    const isAwaited = (name: string) => {
      const companion = topicNamed(host.image(), name);
      const source = companion === undefined ? null : sourceOf(companion);
      return source !== null && (source.companions ?? []).length === 0;
    };
    for (;;) {
      yield* sleep(POLL_MS);
      if (host.controllerId() !== host.nodeId || companions.some(isAwaited)) continue;
      if (!(yield* this.#isFilled(topicId))) continue;
      // If it fails, the next check proposes it again.
      yield* attempt(node.propose({ kind: "finishRestore", topicId }));
    }
  }

  *#isFilled(topicId: string): Task<boolean> {
    const { finished } = yield* this.progress(topicId);
    return finished.length === this.#node.host.image().topics.get(topicId)?.partitions.length;
  }

  /** Returns once this node has restored the groups, which it does only as the controller. */
  *#restoreGroups(topic: TopicImage, work: Work): Task {
    const node = this.#node;
    const { host, bucket } = node;
    const { point: object, topicId } = sourceOf(topic)!;
    let read: { source: StoredTopic; groups: GroupProgress[] } | undefined;
    for (let delayMs = POLL_MS; ;) {
      yield* sleep(delayMs);
      if (host.controllerId() !== host.nodeId) {
        [read, work.groupProblem, delayMs] = [undefined, null, POLL_MS];
        continue;
      }
      try {
        if (read === undefined) {
          const point = yield* Point.read(bucket, object);
          const image = yield* point.image(bucket);
          const source = { point, image, topic: storedTopic(image, topicId)! };
          read = { source, groups: yield* readGroups(node.retryingBucket, source, host.ports.decompression) };
        }
        yield* this.#writeGroups(topic, read.source, read.groups);
        work.groupProblem = null;
        return;
      } catch (error) {
        const reason = node.describe(error as Error);
        delayMs = isDamage(error) ? Math.min(2 * Math.max(delayMs, RETRY_MS), DAMAGE_RETRY_MS_MAX) : RETRY_MS;
        const fields = { topic: topic.name, reason };
        if (work.groupProblem === null)
          host.ports.logger.warn("cannot restore the groups of a topic; retrying", fields);
        work.areGroupsStalled = work.groupProblem !== null || isDamage(error);
        work.groupProblem = reason;
      }
    }
  }

  *#writeGroups(topic: TopicImage, source: StoredTopic, groups: readonly GroupProgress[]): Task {
    const node = this.#node;
    const { host } = node;
    yield* writeGroups(
      node,
      topic,
      groups.filter((group) => !isRedriveGroup(group)),
    );
    yield* node.syncMetadata();
    for (const change of groupConfigCommands(source, groups, host.image(), topic.name)) yield* node.propose(change);
    const redrives = groups.filter(isRedriveGroup);
    if (redrives.length === 0) return;
    while (!(yield* this.#isFilled(topic.topicId))) yield* sleep(POLL_MS);
    const filled = host.image().topics.get(topic.topicId)!;
    yield* writeGroups(
      node,
      topic,
      redrives.map((group) => inRestoredLog(group, source, filled)),
    );
  }
}
