import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey, PartitionLog, ReplicationMessage } from "@chronik/wal";
import { assert, PartitionMap, TurnBudget } from "@chronik/wal/internal";
import { isSuperseded } from "../../../config/index.ts";
import { connectionIncarnation } from "../../../controller/index.ts";
import {
  ALL_NODES,
  canWrite,
  electionConfigs,
  type ImageDelta,
  imageDelta,
  type MetadataImage,
  mayHideRemoval,
  NO_LEADER,
  type NodeRegistration,
  type PartitionImage,
  storedTopic,
  storedTopics,
  type TopicImage,
} from "../../../metadata/index.ts";
import type { PeerConnectionEvent } from "../../../ports.ts";
import { countIsrChange } from "../isr/isr-counts.ts";
import { isIncoming } from "../isr/isr-membership.ts";
import { endsWithNode } from "../log/log-failure.ts";
import { ReplicaState } from "../log/replica-state.ts";
import { Partition } from "../partition.ts";
import type { PartitionHost, ReplicaFailure } from "../partition-host.ts";
import { FailedReplicas } from "../recovery/failed-replicas.ts";
import { holdsLostRecords } from "../recovery/lost-history.ts";
import { ReplicaOffers } from "../recovery/replica-offers.ts";
import { CatchUpSpace } from "../throttle/catch-up-space.ts";
import { PartitionTicker } from "./partition-ticker.ts";
import type { LeadershipListener, ReplicaManagerOptions } from "./replica-manager-options.ts";
import { ReplicationRouter } from "./replication-router.ts";
import { TEARDOWNS, type Teardown, type TeardownReason } from "./teardown.ts";

/** Number of replicas updated to a new image per event loop turn. Opening a log takes 0.05 ms. */
const REPLICAS_PER_TURN = 100;

/**
 * Manages all replicas on this node: turns the difference between two metadata images into logs created and deleted,
 * and partitions led and followed. `ReplicationRouter` carries their replication traffic.
 *
 * Invariants:
 * - Nothing is led or followed before {@link start} or after {@link stop}. Images from before the node's own
 *   registration are history.
 * - Every replica leaves service through `#tearDown`, for one of the reasons in `teardown.ts`.
 * - Replicas are updated in order, a limited number per event loop turn, each to the latest image at that time. Those
 *   still queued behave like replicas on a node that gets the change slightly later.
 * - A log is deleted only if an image from the registration on lacks its topic id, which is never reused, or assigns
 *   the partition to other replicas, which were all in sync when that was decided (KIP-455).
 * - A replica of a deleted topic leads and follows until the topic is purged. Only {@link withDeleted} returns it, and
 *   the listeners do not learn of its leadership.
 * - A replica stops following before it leads, and vice versa. One with a failed log does neither.
 * - A replica that restarts with an empty log, or under an uncleanly elected leader, becomes a new {@link Partition},
 *   which resets its high watermark.
 */
export class ReplicaManager {
  /** Also finds the replicas of the deleted topics that wait for the backup. */
  readonly withDeleted: Pick<ReplicaManager, "partition" | "all"> = {
    partition: (topicId, partition) => this.#partitions.get({ topicId, partition }),
    all: () => this.#partitions.list(),
  };
  readonly #options: ReplicaManagerOptions;
  readonly #partitions = new PartitionMap<Partition>();
  readonly #listeners: LeadershipListener[] = [];
  /** The partitions that the listeners consider led. That includes a failed leader until its teardown. */
  readonly #announcedLeaders = new Set<Partition>();
  readonly #host: PartitionHost;
  readonly #router: ReplicationRouter;
  readonly #failed: FailedReplicas;
  readonly #space: CatchUpSpace;
  readonly #offers: ReplicaOffers;
  readonly #work: TurnBudget;
  #image: MetadataImage | null = null;
  /** The epoch of this process's registration. */
  #nodeEpoch = 0;
  #phase: "starting" | "running" | "stopped" = "starting";
  #areCommitsPaused = false;
  #isHeld: ((partition: Partition) => boolean) | null = null;
  readonly #ticker: PartitionTicker;

  constructor(options: ReplicaManagerOptions) {
    this.#options = options;
    const { timers, logger } = options.ports;
    this.#work = new TurnBudget(timers, REPLICAS_PER_TURN);
    const partitions = () => this.#partitions.values();
    this.#ticker = new PartitionTicker({ ports: options.ports, lagMaxMs: options.replicaLagMaxMs, partitions });
    this.#host = this.#partitionHost();
    this.#space = new CatchUpSpace({ self: options.self, logger, volume: options.volume ?? (() => undefined) });
    this.#failed = new FailedReplicas({
      self: options.self,
      timers,
      logger,
      report: (failed, done) => options.proposeFailed({ nodeEpoch: this.#nodeEpoch, failed }, done),
      isConnected: (node) => {
        const incarnation = this.#host.liveIncarnation(node);
        return incarnation !== undefined && incarnation === this.#router.connectedIncarnation(node);
      },
      awaitsPrefix: (partition) => {
        const topic = this.#topic(partition.key.topicId);
        return topic !== undefined && this.#offers.awaitsPrefix(partition, electionConfigs(this.#image!, topic));
      },
      refill: (partition) => this.#refill(partition),
    });
    this.#offers = new ReplicaOffers({
      self: options.self,
      timers,
      logger,
      propose: (replicas, done) => options.proposeOffers({ nodeEpoch: this.#nodeEpoch, replicas }, done),
    });
    this.#router = new ReplicationRouter(options, this.#partitions);
  }

  /** Must be called before {@link start}. */
  addLeadershipListener(listener: LeadershipListener): void {
    this.#listeners.push(listener);
  }

  /**
   * Opens the replicas that the image assigns to this node, and removes the logs of deleted topics and reassigned
   * partitions. The image must contain this incarnation's registration.
   *
   * @param options `isNewDirectory`: the cluster did not know this data directory, or may have forgotten its
   * contents. Logs that the image does not assign here are then set aside instead of deleted.
   * @param done Called when all are open; synchronously if there are few.
   */
  start(image: MetadataImage, options: { readonly isNewDirectory?: boolean } = {}, done: () => void = () => {}): void {
    const { self, ports } = this.#options;
    const isNewDirectory = options.isNewDirectory ?? false;
    this.#nodeEpoch = image.nodes.get(self)!.nodeEpoch;
    this.#router.start(this.#nodeEpoch);
    for (const log of this.#options.wal.partitions()) {
      const { topic, partition } = log;
      const known = storedTopic(image, log.topicId);
      if (isNewDirectory && known !== undefined && known.partitions[partition]?.replicas.includes(self) !== true) {
        this.#tearDown(log, "displaced");
      }
      if (known !== undefined) continue;
      if (isNewDirectory) this.#tearDown(log, "unknownTopic");
      else {
        ports.logger.info("removing the log of a topic that was deleted while this node was down", {
          topic,
          partition,
        });
        this.#tearDown(log, "topicDeleted");
      }
    }
    this.#image = image;
    this.#router.imageChanged(image);
    for (const topic of storedTopics(image)) this.#applyTopic(topic);
    this.#work.add(1, () => {
      this.#phase = "running";
      this.#ticker.start();
      done();
    });
    this.#work.runNow();
  }

  /**
   * Applies new metadata to the local replicas.
   *
   * @param knownDelta The difference from the previous image, if the caller has already computed it.
   */
  imageChanged(image: MetadataImage, knownDelta?: ImageDelta): void {
    const before = this.#image;
    if (before === null || before === image || this.#phase === "stopped") return;
    this.#image = image;
    this.#router.imageChanged(image);
    // The node may have been fenced and unfenced between the two images. That leaves a new registration object.
    const registration = image.nodes.get(this.#options.self);
    if (registration?.fenced === false && registration !== before.nodes.get(this.#options.self))
      this.#offers.unfenced();
    const delta = knownDelta ?? imageDelta(before, image);
    for (const topic of delta.topicsDeleted) this.#removeTopic(topic);
    for (const { before: earlier, after: later } of delta.deletedChanged) {
      const topic = (later ?? earlier)!;
      for (const [at, partition] of topic.partitions.entries()) {
        if (earlier?.partitions[at] !== later?.partitions[at]) this.#followImage(topic, partition);
      }
    }
    for (const topic of delta.topicsCreated) this.#applyTopic(topic);
    // The topic defaults may have changed.
    const isReconfigured = delta.nodeConfigsChanged.some((node) => node === ALL_NODES || node === this.#options.self);
    // A higher feature level can change the effective settings of every topic.
    const affectsAll = isReconfigured || before.featureLevel !== image.featureLevel;
    for (const topic of affectsAll ? storedTopics(image) : delta.configsChanged) this.#applyTopic(topic);
    for (const { topic, after } of delta.partitionsChanged) this.#followImage(topic, after);
    if (delta.nodesChanged.length > 0) {
      // A follower's progress counts only for its registered incarnation, which may have changed.
      for (const partition of this.#partitions.values()) this.#work.add(1, () => partition.nodesChanged());
      this.#work.add(1, () => this.#failed.nodesChanged());
    }
    this.#work.runNow();
  }

  /** Calls back once all local replicas reflect the image; synchronously if they already do. */
  afterChanges(done: () => void): void {
    this.#work.add(1, done);
    this.#work.runNow();
  }

  /** Returns this node's replica of a partition, if it has one. */
  partition(topicId: string, partition: number): Partition | undefined {
    const found = this.#partitions.get({ topicId, partition });
    return found?.config.isDeleted ? undefined : found;
  }

  /** Returns this node's replicas. */
  all(): readonly Partition[] {
    const all = this.#partitions.list();
    return all.some(({ config }) => config.isDeleted) ? all.filter(({ config }) => !config.isDeleted) : all;
  }

  /** Makes leaders reject the writes of the partitions for which `isHeld` returns true. Null ends that. */
  holdWrites(isHeld: ((partition: Partition) => boolean) | null): void {
    this.#isHeld = isHeld;
  }

  /** Stops or resumes the advance of all high watermarks that this node decides. */
  pauseCommits(isPaused: boolean): void {
    this.#areCommitsPaused = isPaused;
    if (isPaused) return;
    for (const partition of this.#partitions.list()) {
      if (partition.highWatermark < partition.replica.logEndOffset) partition.durableAdvanced();
    }
  }

  /** Whether the replica has stopped copying for lack of disk space. */
  awaitsDiskSpace(partition: Partition): boolean {
    return this.#space.awaitsDiskSpace(partition);
  }

  /** Whether the disk has the space to refill the replica's log. */
  fitsRefill(partition: Partition): boolean {
    return this.#space.fitsRefill(partition, this.#partitions.list());
  }

  /** Called when the result of the `awaitsRepair` option may have changed. */
  repairChanged(key: PartitionKey): void {
    if (this.#phase === "stopped") return;
    const partition = this.#partitions.get(key);
    if (partition?.fault === null && isIncoming(partition.image, this.#options.self)) this.#follow(partition);
  }

  /**
   * Whether the replica follows its leader in sync. The ISR alone does not show that, because a node that is cut off or
   * has a stalled disk never applies its own removal.
   */
  followsInSync({ key, image }: Partition): boolean {
    const { self, disk } = this.#options;
    return image.isr.includes(self) && disk?.isStalled !== true && this.#router.sink?.isStreaming(key) === true;
  }

  /** Handles a replication message from another node. */
  onMessage(node: NodeId, message: ReplicationMessage): void {
    this.#router.onMessage(node, message);
  }

  /** Resumes sending to a node whose connection accepts messages again. */
  onWritable(node: NodeId): void {
    this.#router.onWritable(node);
  }

  /** Reports that a replication connection has opened or closed. */
  onConnection(event: PeerConnectionEvent): void {
    this.#router.onConnection(event);
    if (event.state === "up") this.#failed.nodesChanged();
    else this.#ticker.wake();
  }

  /** Completes all waiters and stops replicating. */
  stop(): void {
    this.#phase = "stopped";
    this.#ticker.stop();
    this.#work.cancel();
    this.#failed.stop();
    this.#offers.stop();
    this.#router.stop();
    for (const { key } of this.#partitions.values()) this.#tearDown(key, "shutdown");
  }

  #topic(topicId: string): TopicImage | undefined {
    return this.#image === null ? undefined : storedTopic(this.#image, topicId);
  }

  #applyTopic(topic: TopicImage): void {
    for (const image of topic.partitions) this.#followImage(topic, image);
  }

  /** Queues a replica for an update to the latest image. */
  #followImage({ topicId }: TopicImage, { partition }: PartitionImage): void {
    this.#work.add(1, () => {
      const topic = this.#topic(topicId);
      // The topic was deleted in the meantime.
      if (topic === undefined) this.#tearDown({ topicId, partition }, "topicDeleted");
      else this.#applyReplica(topic, topic.partitions[partition]!);
    });
  }

  #applyReplica(topic: TopicImage, image: PartitionImage): void {
    const key = { topicId: topic.topicId, partition: image.partition };
    if (!image.replicas.includes(this.#options.self)) return this.#removeStray(topic.name, key, image);
    const known = this.#partitions.get(key);
    // This node may have skipped the images in which its replica was removed and added again. Meanwhile the leader may
    // have removed a tombstone that this log never got, so continuing the log would keep a deleted key. The log may
    // also be the last copy, so it is kept, and replaced only if the leader's batches show such a removal.
    if (known !== undefined && mayHideRemoval(known.image, image)) known.replica.forgetLeader();
    if (known !== undefined && this.#offers.isOvertaken(known, image)) this.#overtaken(known, image);
    const partition = this.#partitions.get(key) ?? this.#open(key, topic, image);
    if (partition === undefined) return;
    partition.configure(this.#options.partitionConfig(topic));
    this.#applyPartition(partition, image);
    // A failed replica may just have been replaced.
    if (this.#partitions.get(key) !== partition) return;
    this.#offers.imageChanged(partition, electionConfigs(this.#image!, topic));
  }

  /**
   * Handles an unclean election. The new leader may lack records that this replica knows as committed, and the replica
   * then truncates them. A truncation does not lower the high watermark, so the new records at those offsets would
   * count as committed too. A follower is therefore recreated with its existing log.
   */
  #overtaken(partition: Partition, image: PartitionImage): void {
    this.#offers.logUncleanElection(partition, image);
    if (image.leader === this.#options.self || partition.fault !== null) return;
    // The new partition starts from this image, so only the old one can tell which followers the image removes.
    this.#applyPartition(partition, { ...image, leader: NO_LEADER });
    this.#tearDown(partition.key, "uncleanElection");
  }

  #open(key: PartitionKey, topic: TopicImage, image: PartitionImage): Partition | undefined {
    const { wal, ports } = this.#options;
    try {
      // The log of a deleted topic of the same name may still be here.
      const log = wal.partition(key) ?? wal.createPartition({ ...key, topic: topic.name, mayShareName: true });
      const admit = (sizeBytes: number): void => this.#space.admit(partition, sizeBytes);
      const replica = new ReplicaState(log, admit, this.#options.runningMs);
      const config = this.#options.partitionConfig(topic);
      // The partition has no leader until the caller applies the image.
      const idle = { ...image, leader: NO_LEADER };
      const traffic = config.isDeleted ? undefined : this.#options.stats.topics?.of(topic.topicId, topic.name);
      const known = { key, topic: topic.name, ...(traffic && { traffic }) };
      const partition: Partition = new Partition({ ...known, replica, config, image: idle, host: this.#host });
      this.#partitions.set(key, partition);
      replica.onEarlierProducersNeeded = () => this.#followAgain(partition);
      this.#load(partition, log);
      if (this.#phase === "starting") this.#offers.reportMissedLoss(partition, image);
      return partition;
    } catch (error) {
      ports.logger.error("cannot open the log of a replica", {
        topic: topic.name,
        partition: key.partition,
        reason: (error as Error).message,
      });
      return undefined;
    }
  }

  /** Loads the replica, or marks it as failed. */
  #load(partition: Partition, log: PartitionLog): void {
    // The registration has listed the unrecoverable logs and cleared this node's other failed marks, so at startup a
    // mark stands for this very failure. Later, it may be left from the log that this one replaces. Trusting it would
    // skip the report, whose new leader epoch keeps earlier acknowledgments from getting the replica into the ISR.
    const reported = this.#phase === "starting" && partition.image.failed?.includes(this.#options.self) === true;
    if (log.fault !== null) return partition.fail(log.fault, { reported });
    try {
      partition.replica.load();
    } catch (error) {
      partition.fail(error as Error);
    }
  }

  #onFailed({ key, replica, error, reported }: ReplicaFailure): void {
    const partition = this.#partitions.get(key);
    // This call was deferred, and the replica may have been removed or replaced since it failed. A teardown by key
    // would then stop the replication of its successor.
    if (partition?.replica !== replica) return;
    this.#tearDown(key, "logFailed");
    if (!endsWithNode(error)) this.#failed.add(partition, { error, reported });
  }

  /** Recreates the replica with an empty log. Throws if the old log cannot be retained. */
  #refill({ key, fault }: Partition): void {
    assert(fault !== null, "only a replica whose log has failed is refilled");
    const topic = this.#topic(key.topicId);
    if (topic === undefined) return;
    this.#tearDown(key, "refill");
    this.#applyReplica(topic, topic.partitions[key.partition]!);
  }

  #applyPartition(partition: Partition, image: PartitionImage): void {
    const { key, topic } = partition;
    const before = partition.leadingEpoch;
    const leads = image.leader === this.#options.self;
    const removed = partition.image.replicas.filter((node) => !image.replicas.includes(node));
    if (leads) {
      countIsrChange(this.#options.stats, partition.image, image);
      this.#router.sink?.unfollow(key);
    }
    if (before !== undefined && (!leads || before !== image.leaderEpoch)) this.#announceResignation(partition);
    for (const node of removed) this.#router.source.removeFollower(node, key);
    partition.update(image);
    this.#ticker.wake();
    if (partition.fault !== null) this.#router.sink?.unfollow(key);
    // May replace a failed replica with a new one.
    this.#failed.imageChanged(partition);
    if (partition.fault !== null) return;
    if (leads && before !== image.leaderEpoch) {
      assert(!this.#announcedLeaders.has(partition), "a leadership is announced only after the previous one has ended");
      this.#router.source.becameLeader(key);
      if (!partition.config.isDeleted) {
        this.#announcedLeaders.add(partition);
        for (const listener of this.#listeners) listener.becameLeader(topic, key.partition, image.leaderEpoch);
      }
    }
    if (leads) return this.#router.source.resumeThrottled(key);
    assert(partition.leadingEpoch === undefined, "a replica stops leading before it follows");
    this.#follow(partition);
  }

  /** Ends the followers' subscriptions, and notifies the listeners once for each leadership that they know of. */
  #announceResignation(partition: Partition): void {
    const { key, topic } = partition;
    this.#router.source.resigned(key);
    const wasAnnounced = this.#announcedLeaders.delete(partition);
    // A node closes the listeners before it stops its replicas.
    if (!wasAnnounced || this.#phase === "stopped") return;
    for (const listener of this.#listeners) listener.resigned(topic, key.partition);
  }

  /**
   * Follows the partition's leader, unless this is the target of a move and awaits a repair. If such a target caught
   * up, it would join the ISR, the move would complete, and the intact replica that it replaces would be deleted.
   */
  #follow(partition: Partition): void {
    const { key, image } = partition;
    const isHeldBack = isIncoming(image, this.#options.self) && this.#options.awaitsRepair?.(partition) === true;
    if (image.leader === NO_LEADER || isHeldBack) return this.#router.sink?.unfollow(key);
    partition.prepareToFollow();
    if (partition.fault !== null) return;
    const { earlierProducers } = this.#options;
    if (partition.replica.lacksEarlierProducers && earlierProducers !== undefined) {
      this.#router.sink?.unfollow(key);
      return earlierProducers.fetch(partition, () => this.#followAgain(partition));
    }
    partition.replica.follows(image.leader);
    this.#router.sink?.follow(key, { leader: image.leader, leaderEpoch: image.leaderEpoch, log: partition.replica });
  }

  #followAgain(partition: Partition): void {
    if (partition.state === "follower" && partition.image.leader !== this.#options.self) this.#follow(partition);
  }

  #removeTopic(topic: TopicImage): void {
    this.#options.stats.topics?.topicDeleted(topic.topicId);
    for (const partition of topic.partitions) this.#followImage(topic, partition);
  }

  /**
   * Deletes the log of a partition that is not assigned here, possibly since a reassignment while the node was down.
   */
  #removeStray(topic: string, key: PartitionKey, image: PartitionImage): void {
    const { self, wal } = this.#options;
    const log = wal.partition(key);
    if (log === undefined) return;
    if (holdsLostRecords({ self, log, image }, this.#partitions.get(key)?.image))
      return this.#tearDown(key, "displaced");
    SIMULATION: globalThis.chronikSometimes?.("the log of a partition that has moved away is removed");
    const fields = { topic, partition: key.partition };
    this.#options.ports.logger.info("removing the log of a partition that has moved to other nodes", fields);
    this.#tearDown(key, "movedAway");
  }

  /**
   * Takes a replica out of service. At startup, there may be only a log and no partition. Throws, and changes nothing,
   * if a log that is to be emptied cannot be retained.
   */
  #tearDown(key: PartitionKey, reason: TeardownReason): void {
    const { wal } = this.#options;
    const teardown = TEARDOWNS[reason];
    const partition = this.#partitions.get(key);
    const log = partition?.replica.log;
    if (teardown.log === "emptied") log?.retained?.retain();
    if (partition !== undefined) {
      this.#router.sink?.unfollow(key);
      this.#announceResignation(partition);
      this.#release(partition, teardown.partition);
    }
    switch (teardown.log) {
      case "kept":
        return;
      case "emptied":
        return log?.resetTo(0, (error) => {
          if (error !== null) this.#partitions.get(key)?.fail(error);
        });
      case "setAside":
        return wal.setAside(key, teardown.why!);
      case "deleted":
        return wal.deletePartition(key);
    }
  }

  #release(partition: Partition, outcome: Teardown["partition"]): void {
    if (outcome === "offline") return;
    if (outcome !== "closed") this.#partitions.delete(partition.key);
    if (outcome === "removed") this.#failed.forget(partition);
    this.#offers.remove(partition);
    // Last, because it calls the waiters, which may look the partition up again.
    partition.close();
  }

  #partitionHost(): PartitionHost {
    const { self, ports, replicaLagMaxMs, proposeIsr } = this.#options;
    // Cached, because every acknowledgment would otherwise parse the UUID of each follower.
    const incarnations = new WeakMap<NodeRegistration, number>();
    return {
      self,
      logger: ports.logger,
      lagMaxMs: replicaLagMaxMs,
      producerIdleMsMax: this.#options.producerIdleMsMax,
      areCommitsPaused: () => this.#areCommitsPaused,
      areWritesHeld: (key) =>
        isSuperseded(this.#image?.nodeConfigs.get(ALL_NODES)) || this.#isHeld?.(this.#partitions.get(key)!) === true,
      tier: () => this.#options.tier?.(),
      proposeTieredStart: (start, done) =>
        this.#options.proposeTieredStart!(start, (error) => this.afterChanges(() => done(error))),
      monotonicMs: () => ports.clock.monotonicMs(),
      nowMs: () => ports.clock.nowMs(),
      defer: (callback) => ports.timers.defer(callback),
      liveIncarnation: (node) => {
        const registration = this.#image?.nodes.get(node);
        if (registration === undefined || registration.fenced) return undefined;
        if (!incarnations.has(registration))
          incarnations.set(registration, connectionIncarnation(registration.incarnation));
        return incarnations.get(registration);
      },
      canWrite: (node) => canWrite(this.#image?.nodes.get(node)),
      disk: this.#options.disk,
      connectedIncarnation: (node) => this.#router.connectedIncarnation(node),
      isUnreachable: (node) => {
        const state = this.#options.links?.check(node);
        if (state === "reconnecting") this.#ticker.wake();
        return state === "unreachable";
      },
      proposeIsr: (change, done) => {
        // The high watermark waits for a follower as soon as it is proposed.
        this.#router.source.resumeThrottled(change.key);
        proposeIsr(change, done);
      },
      appended: (key, run) => {
        this.#ticker.wake();
        this.#router.source.appended(key, run);
      },
      failed: (failure) => ports.timers.defer(() => this.#onFailed(failure)),
      deletionWaits: () => this.#ticker.wake(),
      durableAdvanced: (key) => this.#router.sink?.durableAdvanced(key),
      highWatermarkAdvanced: (key) => {
        this.#ticker.wake();
        this.#router.source.highWatermarkAdvanced(key);
      },
    };
  }
}
