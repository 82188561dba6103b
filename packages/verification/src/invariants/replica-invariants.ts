import type { PartitionLog } from "@chronik/wal";
import { CommittedLog } from "./committed-log.ts";
import { EarlyAcks } from "./early-acks.ts";
import { watchProducerExpiry } from "./expired-producers.ts";
import { type CheckContext, demandEligible, demandJoined, demandRaised } from "./isr-rules.ts";
import {
  expectedProducers,
  forgottenBatch,
  type ProducerExpiry,
  producersIn,
  repeatedBatch,
  wrongSnapshot,
} from "./known-producers.ts";
import { LeaderHistory } from "./leader-history.ts";
import { LogShadow } from "./log-shadow.ts";
import { demandCopies, replicaCountOf } from "./moved-logs.ts";
import {
  keyOf,
  nameOf,
  type ObservedDisk,
  type ObservedImage,
  type ObservedReplica,
  type ObservedTopic,
  type PartitionKey,
  storedTopics,
  UNSEEN_DISK,
} from "./observed.ts";
import { demandStableOffset, stableOffsetOf, stableOffsetsAhead } from "./stable-offset.ts";
import { type Partition, unseenPartition, type Watched } from "./tracked-state.ts";
import { demand } from "./violation.ts";

/**
 * Invariants of partition replication:
 *
 * - Within an incarnation, the high watermark never decreases and the log always covers it, even after a truncation.
 * - The leader advances it only over records that every ISR member has on disk, and only while the ISR has
 *   `min.insync.replicas` members (KIP-966).
 * - A replica that joins the ISR, or is an eligible leader replica, has everything below the high watermark on disk.
 * - Records below any high watermark are identical on every replica whose high watermark covers them, forever.
 * - A leader epoch has one leader, and a new leader has all records that were ever committed.
 * - Durable records survive a restart, a read returns exactly the appended bytes, and no follower stores altered ones.
 * - The last stable offset is the one that the batches below the high watermark imply.
 * - A replica with a failed log does not lead, and the metadata marks unrecoverable logs as failed before the node
 *   leads anything.
 * - After a start, a truncation or an election, a replica's producer state matches its log exactly. So does every
 *   producer snapshot that recovery may load.
 * - A leader never appends a producer's batch twice, and knows each producer's last batch even if its log starts after
 *   it. The exception is a batch that was deleted before a replica restarted and led without having followed.
 * - A replica may also forget the batches that a producer had written when it expired (`expired-producers.ts`).
 * - With early acknowledgments, these rules apply to acknowledged instead of durable records. A replica that lost some
 *   is neither in the ISR nor eligible when it returns, unless it is the last one.
 * - A reassigned replica's log is removed only once the required number of other replicas have all committed records.
 * - In a compacted topic, every replica has the last value of each key below its high watermark, and no deleted value.
 *   Producer state is not checked there, because compaction retains only as much as replicas remember.
 *
 * After an unclean election, the records that the new leader lacks are no longer committed, and replicas that do not
 * know about the election yet are not checked.
 *
 * The end offset of a failed log is meaningless. A replica that restarts with an emptied log counts as a new replica.
 */
export class ReplicaInvariants {
  readonly #partitions = new Map<string, Partition>();
  readonly #shadows = new Map<PartitionLog, LogShadow>();
  readonly #watched = new Map<ObservedReplica, Watched>();
  /** Directory ids of lost disks. */
  readonly #lostDirectories = new Set<string>();
  /** For nodes whose directory was modified externally, the node epoch before the change. */
  readonly #changedIn = new Map<number, number>();
  /** Unrecoverable logs whose replicas have not been observed yet. */
  readonly #unrecovered = new Set<PartitionLog>();
  readonly #isCompacted: (topic: string) => boolean;
  readonly #mayLose: (topic: string) => boolean;
  #newestLeader: number | null = null;
  /** Number of tracked replicas per node. */
  readonly #counts = new Map<number, number>();
  #step = 0;

  readonly #earlyAcks: EarlyAcks;
  readonly #time: { readonly nowMs: number };

  /**
   * @param isCompacted Whether the topic may be compacted.
   * @param isRelaxed Whether its records may be acknowledged before they are on disk.
   * @param mayLose Whether it may lose committed records.
   */
  constructor(
    isCompacted: (topic: string) => boolean = () => false,
    isRelaxed: (topic: string) => boolean = () => false,
    time: { readonly nowMs: number } = { nowMs: 0 },
    mayLose: (topic: string) => boolean = () => false,
  ) {
    this.#mayLose = mayLose;
    this.#time = time;
    this.#isCompacted = isCompacted;
    this.#earlyAcks = new EarlyAcks(isRelaxed);
  }

  /** The node that most recently became a partition leader. */
  get newestLeader(): number | null {
    return this.#newestLeader;
  }

  /** Checks a node's logs after recovery, before anything is appended. */
  recovered(node: number, logs: Iterable<PartitionLog>, disk: ObservedDisk = UNSEEN_DISK): void {
    for (const log of logs) {
      const compacted = this.#isCompacted(log.topic);
      const shadow = this.#addShadow(node, log, disk);
      if (shadow.endOffset === log.logEndOffset && !compacted) {
        const wrong = wrongSnapshot(disk, log, shadow, this.#expiriesOn(node, keyOf(log)));
        demand(wrong === null, "a producer snapshot does not match its log", () => `${wrong} on node ${node}`);
      }
      if (log.state !== "online") this.#unrecovered.add(log);
      const { durableEndOffsets, highWatermark } = this.#partition(keyOf(log), log.topic);
      const durable = durableEndOffsets.get(node) ?? 0;
      const isExcused = this.#earlyAcks.excuses(log, { acknowledged: durable, highWatermark });
      demand(
        isExcused || log.state !== "online" || log.logEndOffset >= durable,
        "recovery loses durable records",
        () =>
          `${log.topic}-${log.partition} on node ${node} was durable up to ${durable}, and ends at ${log.logEndOffset}`,
      );
      // Other nodes may rely on a modified directory before this node has learned which replicas it hosts.
      if (log.state === "online" && !durableEndOffsets.has(node)) durableEndOffsets.set(node, log.logEndOffset);
    }
  }

  /**
   * Records that the node's disk was replaced. `directoryId` is the old disk's id, if the node was registered with it.
   */
  forget(node: number, directoryId?: string): void {
    if (directoryId !== undefined) this.#lostDirectories.add(directoryId);
    for (const partition of this.#partitions.values()) {
      if (partition.durableEndOffsets.delete(node)) partition.copiesWereLost = true;
    }
  }

  /** Records that the node's directory was modified after its registration in `nodeEpoch`. */
  changed(node: number, nodeEpoch: number): void {
    this.#changedIn.set(node, nodeEpoch);
    this.forget(node);
  }

  /** Records that the process registered in `nodeEpoch` has exited. */
  ended(node: number, nodeEpoch: number): void {
    this.#earlyAcks.ended(node, nodeEpoch);
  }

  /** Returns the shadow of a running node's log. */
  shadowOf(log: PartitionLog): LogShadow | undefined {
    return this.#shadows.get(log);
  }

  /** Forgets the replicas of a process that has exited. */
  stopped(replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) {
      this.#unwatch(replica);
      this.#shadows.delete(replica.replica.log);
      this.#unrecovered.delete(replica.replica.log);
    }
  }

  afterStep(
    node: number,
    replicas: Iterable<ObservedReplica>,
    image: Pick<ObservedImage, "nodes" | "topics" | "deletedTopics">,
  ): void {
    const { nodes } = image;
    let count = 0;
    this.#step++;
    for (const replica of replicas) {
      const watched = this.#watched.get(replica) ?? this.#watch(node, replica);
      watched.seenAt = this.#step;
      count++;
      const { highWatermark, leadingEpoch } = replica;
      const { logEndOffset } = replica.replica;
      const { problem } = watched.shadow;
      if (problem !== null) demand(false, problem.rule, () => `${nameOf(node, replica)}: ${problem.detail}`);
      const durableEndOffset = this.#earlyAcks.acknowledged(replica, watched.durableEndOffset);
      if (durableEndOffset !== watched.durableEndOffset) {
        watched.durableEndOffset = durableEndOffset;
        const partition = this.#partition(watched.key, replica.topic);
        const before = partition.durableEndOffsets.get(node) ?? 0;
        if (durableEndOffset < before) partition.lostEndOffsets.set(node, before);
        partition.copiesWereLost ||= durableEndOffset < Math.min(partition.highWatermark, before);
        partition.durableEndOffsets.set(node, durableEndOffset);
      }
      if (
        highWatermark === watched.highWatermark &&
        logEndOffset === watched.logEndOffset &&
        leadingEpoch === watched.leadingEpoch &&
        replica.isr === watched.isr &&
        watched.shadow.replacements === watched.replacements
      ) {
        continue;
      }
      const partition = this.#partition(watched.key, replica.topic);
      const isPast = this.#noteUnclean(partition, replica);
      if (!isPast) this.#check(node, replica, { watched, nodes });
      this.#checkStableOffset(node, replica, watched);
      if (leadingEpoch !== undefined) this.#noteLeader(leadingEpoch, replica, watched);
      else if (replica.image.leader > 0 && replica.image.leader !== node && replica.isr.includes(node)) {
        // A replica that restarts in the ISR may learn about a leader that crashes before it responds.
        const hasJoined = watched.isr?.includes(node) === false;
        watched.shadow.hasFollowed ||= hasJoined || logEndOffset > watched.shadow.recoveredEndOffset;
      }
      partition.discarded.committed(highWatermark, isPast);
      const isCommitted = !isPast && !mayStartOver(replica, watched, highWatermark);
      if (isCommitted) partition.highWatermark = Math.max(partition.highWatermark, highWatermark);
      watched.highWatermark = highWatermark;
      watched.logEndOffset = logEndOffset;
      watched.leadingEpoch = leadingEpoch;
      watched.isr = replica.isr;
      watched.replacements = watched.shadow.replacements;
      partition.replicaCountMin = Math.min(partition.replicaCountMin, replicaCountOf(replica.image));
    }
    if (count !== this.#counts.get(node)) this.#sweep(node, storedTopics(image));
  }

  /** Returns the end offset of the partition's committed records. */
  committedEndOffset(key: PartitionKey): number {
    return this.#partitions.get(keyOf(key))?.highWatermark ?? 0;
  }

  /** Returns the offset below which no transaction is undecided, according to the batches of any replica. */
  stableOffset(key: PartitionKey): number {
    return this.#partitions.get(keyOf(key))?.stableOffset ?? 0;
  }

  leaderHistory(key: PartitionKey): LeaderHistory {
    return this.#partitions.get(keyOf(key))?.leaderHistory ?? new LeaderHistory();
  }

  /** Returns the highest offset ever committed, including records discarded by unclean elections. */
  everCommittedEndOffset(key: PartitionKey): number {
    return this.#partitions.get(keyOf(key))?.discarded.everEndOffset ?? 0;
  }

  /** Returns whether an unclean election may have discarded the committed record at this offset. */
  isDiscarded(key: PartitionKey, offset: number): boolean {
    return this.#partitions.get(keyOf(key))?.discarded.has(offset) ?? false;
  }

  /** Returns whether compaction may have removed the record at this offset because of one that was lost since. */
  isOrphaned(key: PartitionKey, offset: number): boolean {
    const committed = this.#partitions.get(keyOf(key))?.committed;
    return committed !== undefined && !(committed instanceof CommittedLog) && committed.isOrphaned(offset);
  }

  /** Describes a partition of these topics for which no log has all committed records, or returns null. */
  lackedByAll(topics: readonly ObservedTopic[], logs: readonly PartitionLog[]): string | null {
    for (const { topicId, name, partitions } of topics) {
      for (const { partition } of partitions) {
        const key = keyOf({ topicId, partition });
        const committed = this.#partitions.get(key)?.committed;
        const shadows = logs.filter((log) => keyOf(log) === key).map((log) => this.#shadows.get(log));
        const lacks = shadows.map(
          (shadow) => (shadow === undefined ? "is unseen" : committed?.lackedBy(shadow)) ?? null,
        );
        if (committed !== undefined && !lacks.includes(null))
          return `${name}-${partition}: ${lacks[0] ?? "no log is left"}`;
      }
    }
    return null;
  }

  /** Records any new unclean election, and returns whether the replica's state predates the last one. */
  #noteUnclean(partition: Partition, { image, leadingEpoch }: ObservedReplica): boolean {
    const { discarded } = partition;
    const epoch = image.unclean?.last?.leaderEpoch ?? -1;
    if (epoch > discarded.epoch) {
      discarded.begin(epoch);
      partition.highWatermark = 0;
    }
    return (leadingEpoch ?? image.leaderEpoch) < discarded.epoch;
  }

  #check(
    node: number,
    replica: ObservedReplica,
    { watched, nodes }: { watched: Watched; nodes: ObservedImage["nodes"] },
  ): void {
    const { highWatermark, leadingEpoch } = replica;
    const { logEndOffset } = replica.replica;
    const at = () => nameOf(node, replica);
    demand(
      leadingEpoch === undefined || replica.replica.log.state === "online",
      "a replica with a failed log leads",
      () => `${at()}, epoch ${leadingEpoch}: ${replica.replica.log.fault?.message}`,
    );
    const isEmpty = logEndOffset === replica.replica.log.logStartOffset;
    watched.comparedEndOffset = Math.min(watched.comparedEndOffset, highWatermark);
    demand(
      highWatermark >= watched.highWatermark || (isEmpty && mayStartOver(replica, watched, watched.highWatermark)),
      "the high watermark decreases",
      () => `${at()}, from ${watched.highWatermark} to ${highWatermark}`,
    );
    demand(
      logEndOffset >= highWatermark || replica.replica.log.state !== "online",
      "the log ends below its high watermark",
      () => `${at()}: log end ${logEndOffset}, high watermark ${highWatermark}`,
    );
    if (leadingEpoch !== undefined && leadingEpoch !== watched.leadingEpoch) this.#becameLeader(node, replica, watched);
    const { topic } = replica;
    const context: CheckContext = {
      partition: this.#partition(watched.key, topic),
      watched,
      isOutdated: (member) => this.#isOutdated(topic, member, nodes),
    };
    if (highWatermark > watched.highWatermark && leadingEpoch !== undefined) demandRaised(replica, context);
    if (leadingEpoch !== undefined && leadingEpoch === watched.leadingEpoch) demandJoined(replica, context);
    demandEligible(replica, context);
    if (logEndOffset < watched.logEndOffset) this.#knowsProducers(node, replica, watched.shadow);
    if (watched.shadow.endOffset === logEndOffset) this.#compare(node, replica, watched);
  }

  #checkStableOffset(node: number, replica: ObservedReplica, { key, shadow }: Watched): void {
    const { highWatermark, replica: state } = replica;
    const { logStartOffset: startOffset } = state.log;
    const derived = stableOffsetOf(shadow, startOffset, highWatermark);
    const partition = this.#partition(key, replica.topic);
    if (shadow.endOffset >= highWatermark) partition.stableOffset = Math.max(partition.stableOffset, derived);
    const isKnown = state.log.state === "online" && shadow.endOffset === state.logEndOffset;
    // A snapshot can hold a transaction of which compaction has removed every batch.
    const mayHaveTransactions = shadow.hasTransactions || this.#isCompacted(replica.topic);
    if (!mayHaveTransactions || !isKnown || state.capture() === null) return;
    const reported = replica.lastStableOffset;
    // Only markers that were in the log when the process started can be in its snapshot.
    const markersEnd = Math.max(highWatermark, Math.min(partition.highWatermark, shadow.recoveredEndOffset));
    const ahead = reported > derived ? stableOffsetsAhead(shadow, { startOffset, highWatermark, markersEnd }) : [];
    demandStableOffset({ reported, derived, ahead, startOffset }, () => nameOf(node, replica));
  }

  #noteLeader(epoch: number, replica: ObservedReplica, watched: Watched): void {
    const { topic } = replica;
    const { logEndOffset } = replica.replica;
    const { leaderHistory, committed, producerExpiries } = this.#partition(watched.key, topic);
    const { nowMs } = this.#time;
    const isElected = epoch !== watched.leadingEpoch;
    const hasAppended = logEndOffset > watched.logEndOffset && watched.logEndOffset >= 0;
    if (isElected || hasAppended) leaderHistory.acted(epoch, nowMs);
    if (isElected) {
      leaderHistory.elected(watched.shadow);
      this.#knowsEarlierProducers(replica, watched);
    }
    if (hasAppended) {
      const own = this.#expiriesOn(watched.node, watched.key);
      // The leader may have copied its log from a replica that had expired a producer, and had then deleted its batches
      // or compacted them away.
      const copiedBelow = this.#isCompacted(topic) ? Number.POSITIVE_INFINITY : watched.shadow.rebuiltFromOffset;
      const copied = producerExpiries.map((each) => ({ ...each, endOffset: Math.min(each.endOffset, copiedBelow) }));
      const inherited = [...own, ...copied];
      leaderHistory.appended(watched.shadow, watched.logEndOffset, logEndOffset, inherited);
      const repeated = repeatedBatch(watched.shadow, watched.logEndOffset, own);
      demand(
        repeated === null,
        "a leader appends a batch twice",
        () => `${topic} on node ${watched.node}: ${repeated}`,
      );
    }
    if (committed instanceof CommittedLog || (!isElected && watched.shadow.replacements === watched.replacements))
      return;
    leaderHistory.compacted(watched.shadow, logEndOffset, committed.offsets, nowMs);
  }

  #becameLeader(node: number, replica: ObservedReplica, { key, shadow }: Watched): void {
    const { leaders } = this.#partition(key, replica.topic);
    const epoch = replica.leadingEpoch!;
    const other = leaders.get(epoch) ?? node;
    leaders.set(epoch, node);
    this.#knowsProducers(node, replica, shadow);
    this.#newestLeader = node;
    demand(
      other === node,
      "two leaders in a leader epoch",
      () => `${replica.topic}-${replica.key.partition}, epoch ${epoch}: nodes ${other} and ${node}`,
    );
  }

  /**
   * Acknowledgments from the member's previous disk may still be in flight. It cannot lead until it registers again
   * (KIP-903).
   */
  #isOutdated(topic: string, member: number, nodes: ObservedImage["nodes"]): boolean {
    if (this.#earlyAcks.isOutdated(topic, member, nodes)) return true;
    if ((nodes.get(member)?.nodeEpoch ?? 0) <= (this.#changedIn.get(member) ?? -1)) return true;
    return this.#lostDirectories.has(nodes.get(member)?.directoryId ?? "");
  }

  /** Compares the log with the committed records. Runs only when the whole log is known. */
  #compare(node: number, replica: ObservedReplica, watched: Watched): void {
    const { committed, discarded, leaders, leaderHistory } = this.#partition(watched.key, replica.topic);
    const { highWatermark, leadingEpoch } = replica;
    const at = () => `${replica.topic}-${replica.key.partition}: node ${node}`;
    if (leadingEpoch !== undefined && leadingEpoch !== watched.verifiedEpoch) {
      watched.verifiedEpoch = leadingEpoch;
      if (discarded.isOpen) {
        const fromOffset = committed.giveUp(watched.shadow);
        const { sealed, tieredStartOffset = Number.POSITIVE_INFINITY } = replica.image;
        const tieredOffset = sealed !== undefined && sealed.endOffset > tieredStartOffset ? sealed.endOffset : 0;
        demand(fromOffset >= tieredOffset, "an election discards tiered records", () => `${at()}, from ${fromOffset}`);
        discarded.settle(fromOffset);
        leaderHistory.lost(fromOffset);
      }
      // A deposed leader that learns of its election late cannot commit anything.
      const isDeposed = Math.max(...leaders.keys()) > leadingEpoch;
      const lacking = isDeposed ? null : committed.lackedBy(watched.shadow);
      demand(lacking === null, "a leader lacks committed records", () => `${at()}, epoch ${leadingEpoch}, ${lacking}`);
    }
    if (highWatermark > watched.comparedEndOffset) {
      const difference = committed.covers(watched.shadow, watched.comparedEndOffset, highWatermark);
      watched.comparedEndOffset = highWatermark;
      demand(difference === null, "committed records change", () => `${at()} ${difference}`);
    }
    if (committed instanceof CommittedLog) return;
    const wasRecompacted = watched.shadow.replacements !== watched.replacements;
    const hasJoined = watched.isr?.includes(node) === false && replica.isr.includes(node);
    if (!wasRecompacted && !hasJoined) return;
    const lacking = committed.lackedBy(watched.shadow, highWatermark);
    demand(lacking === null, "compaction changes the last value of a key", () => `${at()} ${lacking}`);
  }

  #knowsProducers(node: number, { topic, key, replica }: ObservedReplica, shadow: LogShadow): void {
    if (this.#isCompacted(topic)) return;
    const captured = shadow.endOffset === replica.logEndOffset ? replica.capture() : null;
    if (captured === null) return;
    const { logStartOffset } = replica.log;
    const known = producersIn(captured.bytes, logStartOffset);
    const range = { startOffset: logStartOffset, endOffset: shadow.endOffset };
    const expected = expectedProducers(captured.bytes, shadow, range, this.#expiriesOn(node, keyOf(key)));
    demand(
      known === expected,
      "producer state does not match the log",
      () => `${topic}-${key.partition} on node ${node} has the state ${known}, but its log has ${expected}`,
    );
  }

  #knowsEarlierProducers(replica: ObservedReplica, { node, key, shadow }: Watched): void {
    const { leaderHistory, committed, producerExpiries } = this.#partition(key, replica.topic);
    if (!(committed instanceof CommittedLog) || shadow.endOffset !== replica.replica.logEndOffset) return;
    const batches = leaderHistory
      .lastBatchesBelow(replica.replica.log.logStartOffset)
      .filter(
        (batch) => committed.has(batch) && !producerExpiries.some(({ producerId }) => producerId === batch.producerId),
      );
    const captured = batches.length === 0 ? null : replica.replica.capture();
    const forgotten = captured && forgottenBatch(captured.bytes, batches);
    demand(
      forgotten === null,
      "a leader does not know the producer of a deleted or tiered batch",
      () => `${nameOf(node, replica)} lacks ${forgotten}`,
    );
  }

  #expiriesOn(node: number, key: string): ProducerExpiry[] {
    return this.#partitions.get(key)?.producerExpiries.filter((expiry) => expiry.node === node) ?? [];
  }

  #addShadow(node: number, log: PartitionLog, disk: ObservedDisk): LogShadow {
    const { topic } = log;
    const byNode = this.#partition(keyOf(log), topic).compactedOffsets;
    const compactedOffsets = byNode.get(node) ?? new Set();
    const options = { disk, compacted: this.#isCompacted(topic), mayLose: this.#mayLose(topic), compactedOffsets };
    const shadow = LogShadow.of(log, options);
    byNode.set(node, compactedOffsets);
    this.#shadows.set(log, shadow);
    return shadow;
  }

  #watch(node: number, replica: ObservedReplica): Watched {
    const { log } = replica.replica;
    demand(
      !this.#unrecovered.delete(log) || replica.image.failed?.includes(node) === true,
      "the metadata relies on an unrecoverable log",
      () => `${replica.topic}-${replica.key.partition} on node ${node}: ${log.fault?.message}`,
    );
    demand(
      !this.#earlyAcks.isTrusted(log, node, replica.image),
      "the metadata relies on a log that lost acknowledged records",
      () => `${replica.topic}-${replica.key.partition} on node ${node} ends at ${log.logEndOffset}`,
    );
    // A log without a shadow was created in this incarnation, and is still empty.
    const shadow = this.#shadows.get(log) ?? this.#addShadow(node, log, UNSEEN_DISK);
    const watched: Watched = {
      node,
      key: keyOf(replica.key),
      shadow,
      firstStartOffset: log.logStartOffset,
      highWatermark: 0,
      logEndOffset: -1,
      durableEndOffset: -1,
      leadingEpoch: undefined,
      isr: null,
      comparedEndOffset: 0,
      verifiedEpoch: undefined,
      replacements: shadow.replacements,
      seenAt: this.#step,
    };
    this.#watched.set(replica, watched);
    const { producerExpiries, leaderHistory } = this.#partition(watched.key, replica.topic);
    watchProducerExpiry({ node, shadow, leaderHistory }, replica, (expiry) => producerExpiries.push(expiry));
    this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1);
    this.#knowsProducers(node, replica, shadow);
    return watched;
  }

  #unwatch(replica: ObservedReplica): void {
    const node = this.#watched.get(replica)?.node;
    if (node === undefined) return;
    this.#watched.delete(replica);
    this.#counts.set(node, this.#counts.get(node)! - 1);
  }

  /** Handles replicas that disappeared from the node because they were reset, deleted or reassigned. */
  #sweep(node: number, topics: ObservedImage["topics"]): void {
    const here = [...this.#watched].filter(([, watched]) => watched.node === node);
    const present = new Set(here.filter(([, { seenAt }]) => seenAt === this.#step).map(([, { key }]) => key));
    for (const [replica, { key, seenAt }] of here) {
      if (seenAt === this.#step) continue;
      this.#unwatch(replica);
      if (present.has(key)) continue;
      this.#shadows.delete(replica.replica.log);
      const partition = this.#partition(key, replica.topic);
      const image = topics.get(replica.key.topicId)?.partitions[replica.key.partition];
      if (image === undefined) partition.deletedEndOffsets.set(node, partition.durableEndOffsets.get(node) ?? 0);
      partition.durableEndOffsets.delete(node);
      if (image === undefined) continue;
      partition.removedIn.set(node, image.leaderEpoch);
      demandCopies(node, replica, partition);
    }
  }

  #partition(key: string, topic: string): Partition {
    return this.#partitions.getOrInsertComputed(key, () => unseenPartition(this.#isCompacted(topic)));
  }
}

/**
 * After an unclean election, a follower outside the ISR and the ELR empties its log if it has nothing to compare with
 * the leader's. Until then its high watermark is only the start of that log, and may cover discarded offsets.
 */
function mayStartOver({ image, leadingEpoch }: ObservedReplica, watched: Watched, highWatermark: number): boolean {
  const { node, firstStartOffset } = watched;
  const isMember = leadingEpoch !== undefined || image.isr.includes(node) || image.elr?.includes(node) === true;
  return Boolean(image.unclean?.last) && !isMember && highWatermark === firstStartOffset;
}
