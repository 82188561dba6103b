import type { NodeId } from "@chronik/raft-core";
import {
  type ReplicationMessage,
  ReplicationSink,
  ReplicationSource,
  type SinkHost,
  type SourceHost,
  type ToFollower,
} from "@chronik/wal";
import { isCorruptBatch, type PartitionMap } from "@chronik/wal/internal";
import { NO_LIMIT } from "../../../config/index.ts";
import type { MetadataImage } from "../../../metadata/index.ts";
import type { PeerConnectionEvent } from "../../../ports.ts";
import { LargeArrivals } from "../append/large-arrivals.ts";
import { kafkaBatchFraming } from "../log/batch-framing.ts";
import type { Partition } from "../partition.ts";
import { ReplicationThrottle } from "../throttle/replication-throttle.ts";
import type { ReplicaManagerOptions } from "./replica-manager-options.ts";

/** Number of subscriptions that one registration can make before its session numbers overlap the next one's. */
const SESSIONS_PER_REGISTRATION = 2 ** 22;

type RouterOptions = Pick<
  ReplicaManagerOptions,
  "self" | "ports" | "stats" | "links" | "sourceLimits" | "rebalanceBytesPerS"
>;
type Partitions = Pick<PartitionMap<Partition>, "get" | "values">;

/**
 * Routes replication traffic between the peers and the local replicas: passes messages and connection events to the
 * source and the sink, and what those report to the partition concerned. The replica manager decides which partitions
 * exist, and which are led or followed.
 */
export class ReplicationRouter {
  /** Sends the batches of led partitions to their followers. */
  readonly source: ReplicationSource;
  readonly #options: RouterOptions;
  readonly #partitions: Partitions;
  /** The incarnation at the other end of each incoming replication connection. */
  readonly #connected = new Map<NodeId, number>();
  readonly #throttle: ReplicationThrottle;
  #sink: ReplicationSink | null = null;
  readonly #arrivals: LargeArrivals;

  constructor(options: RouterOptions, partitions: Partitions) {
    this.#options = options;
    this.#partitions = partitions;
    const { timers, network, buffers } = options.ports;
    this.#arrivals = new LargeArrivals(
      (key) => this.#partitions.get(key)?.replica.log,
      (node, message) => this.#sink?.receive(node, message as ToFollower),
      buffers,
    );
    this.#throttle = new ReplicationThrottle({
      self: options.self,
      clock: options.ports.clock,
      timers,
      rebalanceBytesPerS: options.rebalanceBytesPerS ?? (() => NO_LIMIT),
      meters: options.stats.throttled,
      waitsFor: (node, key) => this.#partitions.get(key)?.waitsFor(node) === true,
      resume: (key) => this.source.resumeThrottled(key),
    });
    this.source = new ReplicationSource({
      throttle: this.#throttle,
      host: this.#sourceHost(),
      network: network.replication,
      timers,
      framing: kafkaBatchFraming,
      limits: options.sourceLimits ?? {},
      buffers,
    });
  }

  /**
   * Appends the batches of followed partitions. Null until {@link start}, because its session numbers derive from the
   * node epoch.
   */
  get sink(): ReplicationSink | null {
    return this.#sink;
  }

  /** @param nodeEpoch The epoch of this process's registration. */
  start(nodeEpoch: number): void {
    const { network, timers } = this.#options.ports;
    this.#sink = new ReplicationSink({
      host: this.#sinkHost(),
      network: network.replication,
      timers,
      firstSession: nodeEpoch * SESSIONS_PER_REGISTRATION,
    });
  }

  /** Drops queued messages and stops the throttle. Subscriptions end with the teardown of each replica. */
  stop(): void {
    this.#arrivals.stop();
    this.#throttle.stop();
  }

  imageChanged(image: MetadataImage): void {
    this.#throttle.imageChanged(image);
  }

  /** Returns the incarnation at the other end of the node's incoming replication connection, if there is one. */
  connectedIncarnation(node: NodeId): number | undefined {
    return this.#connected.get(node);
  }

  onMessage(node: NodeId, message: ReplicationMessage): void {
    switch (message.kind) {
      case "subscribe":
      case "unsubscribe":
      case "acknowledge":
        return this.source.receive(node, message);
      default:
        if (message.kind === "batches") this.#throttle.received(message);
        return this.#arrivals.receive(node, message);
    }
  }

  onWritable(node: NodeId): void {
    this.source.writable(node);
    this.#sink?.writable(node);
  }

  onConnection(event: PeerConnectionEvent): void {
    const { node, state, direction, incarnation } = event;
    this.#options.links?.note(event);
    if (state === "up") {
      if (direction === "incoming") this.#connected.set(node, incarnation);
      this.source.nodeUp(node);
      this.#sink?.nodeUp(node);
      return;
    }
    if (direction === "incoming") this.#connected.delete(node);
    this.source.nodeDown(node);
    this.#sink?.nodeDown(node);
    for (const partition of this.#partitions.values()) partition.followerDisconnected(node);
  }

  #sourceHost(): SourceHost {
    return {
      leading: (key) => {
        const partition = this.#partitions.get(key);
        if (partition === undefined) return "unknown";
        const leaderEpoch = partition.leadingEpoch;
        if (leaderEpoch === undefined) return this.#isUnfitLeader(partition) ? "logError" : "notLeader";
        const { replica: log, highWatermark, isr: inSync } = partition;
        // Catch-up must not take the last copy offline over an unreadable sector that no client has asked for.
        const staysOnline = inSync.length === 1;
        return { log, leaderEpoch, highWatermark, inSync, staysOnline };
      },
      followerDurable: (node, key, durableEndOffset) =>
        this.#partitions.get(key)?.followerDurable(node, durableEndOffset),
      followerStart: (node, key, logStartOffset) =>
        this.#partitions.get(key)?.logStart.followerStart(node, logStartOffset),
      followerUnsubscribed: (node, key) => this.#partitions.get(key)?.followerUnsubscribed(node),
      readFailed: (key, error) => {
        const partition = this.#partitions.get(key);
        // The repair reports it.
        if (isCorruptBatch(error)) return;
        partition?.fail(error);
        if (partition?.fault !== null) return;
        const fields = { topic: partition.topic, partition: key.partition, reason: error.message };
        this.#options.ports.logger.warn("cannot read a log for its followers; they will retry", fields);
      },
    };
  }

  /** Whether the metadata still names this node as leader although its log has failed. */
  #isUnfitLeader({ fault, image }: Partition): boolean {
    return fault !== null && image.leader === this.#options.self;
  }

  #sinkHost(): SinkHost {
    return {
      leaderProgress: (key, progress) => this.#partitions.get(key)?.leaderProgress(progress),
      durableAdvanced: (key) => this.#partitions.get(key)?.durableAdvanced(),
      followFailed: (key, error) => this.#partitions.get(key)?.fail(error),
      batchesRefused: (key, error) => {
        const { topic, image } = this.#partitions.get(key)!;
        const fields = { topic, partition: key.partition, leader: image.leader, reason: error.message };
        this.#options.ports.logger.error("cannot append batches from the leader; fetching them again", fields);
      },
    };
  }
}
