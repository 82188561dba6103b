import type { NodeId } from "@chronik/raft-core";
import type { Clock, ClusterEvent, ClusterEventListener, LogFields, Logger, Timers } from "../ports.ts";
import { leaderReason, type PartitionHistory, shrinkReason } from "./change-reasons.ts";
import type { ImageDelta, NodeChange } from "./delta.ts";
import { type MetadataImage, NO_LEADER, type TopicImage } from "./image.ts";
import { LimitedLog } from "./limited-log.ts";
import { NodeEvents } from "./node-events.ts";

export interface ChangeLogOptions {
  readonly nodeId: NodeId;
  /** The incarnation of this process. */
  readonly incarnation: string;
  /** Whether this node leads the metadata log. */
  readonly isController: () => boolean;
  readonly clock: Clock;
  readonly timers: Timers;
  readonly logger: Logger;
  /** Receives events for the whole cluster, regardless of what is logged. */
  readonly onEvent?: ClusterEventListener | undefined;
}

/** The subject of a log line, for event listeners. */
type Subject = Pick<ClusterEvent, "kind" | "node"> & {
  /** Whether this node logs it. */
  readonly isLogged: boolean;
};

interface PartitionLine {
  readonly topicPartition: string;
  readonly isLogged: boolean;
}

/**
 * Logs changes to topics, leaders, ISRs and replicas. The controller logs them for the whole cluster, other nodes for
 * their own replicas.
 *
 * Changes from before this process registered are history and are not logged. Nor are changes while the node is fenced,
 * as during shutdown; the other nodes log those.
 */
export class ChangeLog {
  /** Number of unclean elections while this node was the controller. */
  uncleanElections = 0;
  readonly #options: ChangeLogOptions;
  readonly #log: LimitedLog;
  readonly #nodeEvents: NodeEvents | null;
  /** Whether this process has been in service. */
  #hasServed = false;

  constructor(options: ChangeLogOptions) {
    this.#options = options;
    this.#log = new LimitedLog(options);
    this.#nodeEvents = options.onEvent === undefined ? null : new NodeEvents(options.onEvent);
  }

  imageChanged(before: MetadataImage, after: MetadataImage, delta: ImageDelta): void {
    const { nodeId, incarnation, isController, onEvent } = this.#options;
    const own = after.nodes.get(nodeId);
    if (before.nodes.get(nodeId)?.incarnation !== incarnation || own === undefined) return;
    if (own.fenced) {
      if (this.#hasServed) this.#nodeEvents?.updateNode(own);
      return;
    }
    this.#hasServed = true;
    const sees = (...replicas: readonly (readonly NodeId[])[]) =>
      replicas.some((nodes) => nodes.includes(nodeId)) || isController();
    const seesTopic = ({ partitions }: TopicImage) => sees(...partitions.map(({ replicas }) => replicas));
    for (const topic of delta.topicsCreated) if (seesTopic(topic)) this.#topicCreated(topic);
    for (const topic of delta.topicsDeleted) if (seesTopic(topic)) this.#topicDeleted(topic);
    for (const node of delta.nodesChanged) this.#nodeChanged(node);
    this.#nodeEvents?.update(after.nodes);
    const images = { before, after };
    for (const { topic, before: earlier, after: later } of delta.partitionsChanged) {
      if (earlier === null) continue;
      const isLogged = sees(earlier.replicas, later.replicas);
      if (!isLogged && onEvent === undefined) continue;
      const history = { images, before: earlier, after: later };
      this.#partitionChanged({ topicPartition: `${topic.name}-${later.partition}`, isLogged }, history);
    }
  }

  stop(): void {
    this.#log.stop();
  }

  #topicCreated({ name: topic, topicId, partitions }: TopicImage): void {
    const replicationFactor = partitions[0]!.replicas.length;
    this.#log.log("info", "topic created", () => ({
      topic,
      topicId,
      partitions: partitions.length,
      replicationFactor,
    }));
  }

  #topicDeleted({ name: topic, topicId }: TopicImage): void {
    this.#log.log("info", "topic deleted", () => ({ topic, topicId }));
  }

  /** Logs one line per node instead of one per replica. */
  #nodeChanged({ before, after }: NodeChange): void {
    if (before === null || after === null || before.fenced === after.fenced) return;
    const fields = () => ({ node: after.nodeId, nodeEpoch: after.nodeEpoch });
    if (after.fenced) this.#log.log("warn", "node fenced: its replicas are offline", fields);
    else this.#log.log("info", "node unfenced: its replicas are online", fields);
  }

  #partitionChanged(partition: PartitionLine, history: PartitionHistory): void {
    const { before, after } = history;
    const { topicPartition } = partition;
    if (after.leaderEpoch !== before.leaderEpoch) this.#leaderChanged(partition, history);
    this.#isrChanged(partition, history);
    const { leaderEpoch } = after;
    // The node itself has already logged the cause and the location of the corruption.
    const subject = (node: NodeId) => ({ kind: "disk" as const, node, isLogged: partition.isLogged });
    for (const node of without(after.failed, before.failed)) {
      const isLogged = partition.isLogged && node !== this.#options.nodeId;
      const fields = () => ({ topicPartition, node, leaderEpoch, reason: "its log failed" });
      this.#report({ ...subject(node), isLogged }, "warn", "replica offline", fields);
    }
    for (const node of without(before.failed, after.failed)) {
      if (after.replicas.includes(node)) {
        this.#report(subject(node), "info", "replica online", () => ({ topicPartition, node, leaderEpoch }));
      }
    }
  }

  #leaderChanged({ topicPartition, isLogged }: PartitionLine, history: PartitionHistory): void {
    const { leader: previousLeader } = history.before;
    const { leader, leaderEpoch, unclean } = history.after;
    const reason = () => leaderReason(history);
    if (unclean?.last?.leaderEpoch === leaderEpoch && this.#options.isController()) this.uncleanElections++;
    if (leader === NO_LEADER) {
      const fields = () => ({ topicPartition, previousLeader, leaderEpoch, reason: reason() });
      const subject = { kind: "leader", node: previousLeader, isLogged } as const;
      this.#report(subject, "warn", "partition offline: it has no leader", fields);
    } else {
      const from = previousLeader === NO_LEADER ? {} : { previousLeader };
      this.#report({ kind: "leader", node: leader, isLogged }, "info", "leader changed", () => ({
        topicPartition,
        leader,
        ...from,
        leaderEpoch,
        reason: reason(),
      }));
    }
  }

  #isrChanged({ topicPartition, isLogged }: PartitionLine, history: PartitionHistory): void {
    const { leaderEpoch, isr } = history.after;
    const removed = without(history.before.isr, isr);
    const added = without(isr, history.before.isr);
    const fields = { topicPartition, isr: isr.join(), leaderEpoch };
    if (removed.length > 0) {
      const reason = () => shrinkReason(history, removed);
      const subject = { kind: "isr", node: removed[0]!, isLogged } as const;
      this.#report(subject, "info", "ISR shrunk", () => ({ ...fields, removed: removed.join(), reason: reason() }));
    }
    if (added.length > 0) {
      const reason = `node ${added.join()} caught up with the leader`;
      const subject = { kind: "isr", node: added[0]!, isLogged } as const;
      this.#report(subject, "info", "ISR expanded", () => ({ ...fields, added: added.join(), reason }));
    }
  }

  #report({ isLogged, ...event }: Subject, level: "info" | "warn", message: string, fields: () => LogFields): void {
    this.#options.onEvent?.({ ...event, message, fields });
    if (isLogged) this.#log.log(level, message, fields);
  }
}

function without(nodes: readonly NodeId[] = [], others: readonly NodeId[] = []): NodeId[] {
  return nodes.filter((node) => !others.includes(node));
}
