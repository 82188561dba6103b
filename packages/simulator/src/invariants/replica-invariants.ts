import type { PartitionLog } from "@chronik/wal";
import { CommittedLog } from "./committed-log.ts";
import { EarlyAcks } from "./early-acks.ts";
import { type Case, demandEligible, demandJoined, demandRaised } from "./isr-rules.ts";
import { type Partition, unseenPartition, type Watched } from "./judged.ts";
import { producersIn, producersOf, wrongSnapshot } from "./known-producers.ts";
import { LogShadow } from "./log-shadow.ts";
import { demandCopies, replicaCountOf } from "./moved-logs.ts";
import {
  keyOf,
  type ObservedDisk,
  type ObservedImage,
  type ObservedReplica,
  type ObservedTopic,
  UNSEEN_DISK,
} from "./observed.ts";
import { demand } from "./violation.ts";

interface PartitionKey {
  readonly topicId: string;
  readonly partition: number;
}

/**
 * Replication of partitions:
 *
 * - in a process life the high watermark never falls, and the log always covers it, truncations included;
 * - the leader raises it only over what every member of its ISR has on disk, and only while the ISR has
 *   `min.insync.replicas` members (KIP-966);
 * - whoever joins the ISR has on disk what the high watermark covers, and so has whoever is eligible to lead without being in it;
 * - what any high watermark has covered is the same on every replica whose high watermark covers it, for ever;
 * - a leader epoch has one leader, and who begins to lead has all that was ever committed;
 * - what was durable is there after a restart, and a read returns what was appended;
 * - a log that cannot be used is not led, and the metadata knows of those that could not be recovered before anything is led;
 * - after a start or a truncation, and when it begins to lead, a replica knows the producers of all batches of its log, and no others;
 * - so does every snapshot of them that a recovered log may believe;
 * - where records are acknowledged before they are on disk, all of this holds for what was acknowledged instead, and whoever has lost some of it is
 *   neither in the ISR nor eligible when it comes back, unless it is the last one;
 * - the log of a replica that has moved away is removed only when as many others have all that is committed as were promised.
 * - of a compacted topic, no replica lacks the last value of a key below its high watermark, nor has one that was deleted. Its producers are not
 *   looked at: compaction leaves as much of them as is remembered.
 *
 * After an unclean election what its leader lacks is committed no more, and replicas that do not know of it yet are not judged.
 *
 * Where a log that cannot be used ends means nothing. A replica that begins anew with an emptied log is another one.
 */
export class ReplicaInvariants {
  readonly #partitions = new Map<string, Partition>();
  readonly #shadows = new Map<PartitionLog, LogShadow>();
  readonly #watched = new Map<ObservedReplica, Watched>();
  /** The directory ids of disks that are gone. */
  readonly #goneDirectories = new Set<string>();
  /** By node whose folder was changed by hand: the registration before. */
  readonly #changedIn = new Map<number, number>();
  /** Could not be recovered, and the replica was not seen yet. */
  readonly #unrecovered = new Set<PartitionLog>();
  readonly #isCompacted: (topic: string) => boolean;
  #newestLeader: number | null = null;
  /** By node, how many replicas are watched. */
  readonly #counts = new Map<number, number>();
  #step = 0;

  readonly #earlyAcks: EarlyAcks;

  /**
   * @param isCompacted Whether the topic may be compacted.
   * @param isRelaxed Whether its records may be acknowledged before they are on disk.
   */
  constructor(
    isCompacted: (topic: string) => boolean = () => false,
    isRelaxed: (topic: string) => boolean = () => false,
  ) {
    this.#isCompacted = isCompacted;
    this.#earlyAcks = new EarlyAcks(isRelaxed);
  }

  /** The node that began to lead a partition last. */
  get newestLeader(): number | null {
    return this.#newestLeader;
  }

  /** The storage of a node is recovered, and nothing was appended in this process life. */
  recovered(node: number, logs: Iterable<PartitionLog>, disk: ObservedDisk = UNSEEN_DISK): void {
    for (const log of logs) {
      const compacted = this.#isCompacted(log.topic);
      const shadow = LogShadow.of(log, { disk, compacted });
      this.#shadows.set(log, shadow);
      if (shadow.endOffset === log.logEndOffset && !compacted) {
        const wrong = wrongSnapshot(disk, log, shadow);
        demand(wrong === null, "a snapshot is not of its log", () => `${wrong} on node ${node}`);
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
      // A folder that was changed: others may count on it before the node has heard which replicas it has.
      if (log.state === "online" && !durableEndOffsets.has(node)) durableEndOffsets.set(node, log.logEndOffset);
    }
  }

  /** The node's disk is another one now. `directoryId`: that of the one before, where the node was registered with it. */
  forget(node: number, directoryId?: string): void {
    if (directoryId !== undefined) this.#goneDirectories.add(directoryId);
    for (const partition of this.#partitions.values()) {
      if (partition.durableEndOffsets.delete(node)) partition.copiesWereLost = true;
    }
  }

  /** The node's folder holds something else than it did when the node was registered in this epoch. */
  changed(node: number, nodeEpoch: number): void {
    this.#changedIn.set(node, nodeEpoch);
    this.forget(node);
  }

  /** The process that the node was registered with in this epoch has ended. */
  ended(node: number, nodeEpoch: number): void {
    this.#earlyAcks.ended(node, nodeEpoch);
  }

  /** What is known of a log that belongs to a node that runs. */
  shadowOf(log: PartitionLog): LogShadow | undefined {
    return this.#shadows.get(log);
  }

  /** The process has ended. */
  stopped(replicas: Iterable<ObservedReplica>): void {
    for (const replica of replicas) {
      this.#unwatch(replica);
      this.#shadows.delete(replica.replica.log);
      this.#unrecovered.delete(replica.replica.log);
    }
  }

  afterStep(node: number, replicas: Iterable<ObservedReplica>, image: Pick<ObservedImage, "nodes" | "topics">): void {
    const { nodes } = image;
    let count = 0;
    this.#step++;
    for (const replica of replicas) {
      const watched = this.#watched.get(replica) ?? this.#watch(node, replica);
      watched.seenAt = this.#step;
      count++;
      const { highWatermark, leadingEpoch } = replica;
      const { logEndOffset } = replica.replica;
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
      partition.givenUp.committed(highWatermark, isPast);
      if (!isPast) partition.highWatermark = Math.max(partition.highWatermark, highWatermark);
      watched.highWatermark = highWatermark;
      watched.logEndOffset = logEndOffset;
      watched.leadingEpoch = leadingEpoch;
      watched.isr = replica.isr;
      watched.replacements = watched.shadow.replacements;
      partition.replicaCountMin = Math.min(partition.replicaCountMin, replicaCountOf(replica.image));
    }
    if (count !== this.#counts.get(node)) this.#sweep(node, image.topics);
  }

  /** Up to where records of the partition are committed. */
  committedEndOffset(key: PartitionKey): number {
    return this.#partitions.get(keyOf(key))?.highWatermark ?? 0;
  }

  /** Up to where they ever were, whether or not an unclean election has given some up since. */
  everCommittedEndOffset(key: PartitionKey): number {
    return this.#partitions.get(keyOf(key))?.givenUp.everEndOffset ?? 0;
  }

  /** Whether a record that was committed at this offset may be gone. */
  isGivenUp(key: PartitionKey, offset: number): boolean {
    return this.#partitions.get(keyOf(key))?.givenUp.has(offset) ?? false;
  }

  /** What of these topics is committed and in none of the logs; null where all of it is in one or another. */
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

  /** Returns whether the replica is of the time before the last unclean election. */
  #noteUnclean(partition: Partition, { image, leadingEpoch }: ObservedReplica): boolean {
    const { givenUp } = partition;
    const epoch = image.unclean?.last?.leaderEpoch ?? -1;
    if (epoch > givenUp.epoch) {
      givenUp.begin(epoch);
      partition.highWatermark = 0;
    }
    return (leadingEpoch ?? image.leaderEpoch) < givenUp.epoch;
  }

  #check(
    node: number,
    replica: ObservedReplica,
    { watched, nodes }: { watched: Watched; nodes: ObservedImage["nodes"] },
  ): void {
    const { highWatermark, leadingEpoch } = replica;
    const { logEndOffset } = replica.replica;
    const at = () => `${replica.topic}-${replica.key.partition} on node ${node}`;
    demand(
      leadingEpoch === undefined || replica.replica.log.state === "online",
      "a log that has failed is led",
      () => `${at()}, epoch ${leadingEpoch}: ${replica.replica.log.fault?.message}`,
    );
    const { problem } = watched.shadow;
    demand(problem === null, "a read returns what was not appended", () => `${at()}: ${problem}`);
    demand(
      highWatermark >= watched.highWatermark,
      "the high watermark falls",
      () => `${at()}, from ${watched.highWatermark} to ${highWatermark}`,
    );
    demand(
      logEndOffset >= highWatermark || replica.replica.log.state !== "online",
      "the log ends below its high watermark",
      () => `${at()}: log end ${logEndOffset}, high watermark ${highWatermark}`,
    );
    if (leadingEpoch !== undefined && leadingEpoch !== watched.leadingEpoch) this.#becameLeader(node, replica, watched);
    const { topic } = replica;
    const judged: Case = {
      partition: this.#partition(watched.key, topic),
      watched,
      isOutdated: (member) => this.#isOutdated(topic, member, nodes),
    };
    if (highWatermark > watched.highWatermark && leadingEpoch !== undefined) demandRaised(replica, judged);
    if (leadingEpoch !== undefined && leadingEpoch === watched.leadingEpoch) demandJoined(replica, judged);
    demandEligible(replica, judged);
    if (logEndOffset < watched.logEndOffset) this.#knowsProducers(node, replica, watched.shadow);
    if (watched.shadow.endOffset === logEndOffset) this.#compare(node, replica, watched);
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

  /** What it said of the disk before may be on its way still; until it is registered again it cannot lead (KIP-903). */
  #isOutdated(topic: string, member: number, nodes: ObservedImage["nodes"]): boolean {
    if (this.#earlyAcks.isOutdated(topic, member, nodes)) return true;
    if ((nodes.get(member)?.nodeEpoch ?? 0) <= (this.#changedIn.get(member) ?? -1)) return true;
    return this.#goneDirectories.has(nodes.get(member)?.directoryId ?? "");
  }

  /** With all of the log known: what is not is compared later. */
  #compare(node: number, replica: ObservedReplica, watched: Watched): void {
    const { committed, givenUp, leaders } = this.#partition(watched.key, replica.topic);
    const { highWatermark, leadingEpoch } = replica;
    const at = () => `${replica.topic}-${replica.key.partition}: node ${node}`;
    if (leadingEpoch !== undefined && leadingEpoch !== watched.provedEpoch) {
      watched.provedEpoch = leadingEpoch;
      if (givenUp.isOpen && committed instanceof CommittedLog) givenUp.settle(committed.giveUp(watched.shadow));
      // Who hears late that it leads, when others have for long, commits nothing any more.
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
    const isCompactedAnew = watched.shadow.replacements !== watched.replacements;
    const hasJoined = watched.isr?.includes(node) === false && replica.isr.includes(node);
    if (!isCompactedAnew && !hasJoined) return;
    const lacking = committed.lackedBy(watched.shadow, highWatermark);
    demand(lacking === null, "compaction changes the last value of a key", () => `${at()} ${lacking}`);
  }

  #knowsProducers(node: number, { topic, key, replica }: ObservedReplica, shadow: LogShadow): void {
    if (this.#isCompacted(topic)) return;
    const captured = shadow.endOffset === replica.logEndOffset ? replica.capture() : null;
    if (captured === null) return;
    const { logStartOffset } = replica.log;
    const [known, expected] = [producersIn(captured.bytes, logStartOffset), producersOf(shadow, logStartOffset)];
    demand(
      known === expected,
      "a replica knows other producers than its log has",
      () => `${topic}-${key.partition} on node ${node} knows ${known}, and its log has ${expected}`,
    );
  }

  #watch(node: number, replica: ObservedReplica): Watched {
    const { log } = replica.replica;
    demand(
      !this.#unrecovered.delete(log) || replica.image.failed?.includes(node) === true,
      "the metadata counts on a log that could not be recovered",
      () => `${replica.topic}-${replica.key.partition} on node ${node}: ${log.fault?.message}`,
    );
    demand(
      !this.#earlyAcks.isTrusted(log, node, replica.image),
      "the metadata counts on a log that lost what it had acknowledged",
      () => `${replica.topic}-${replica.key.partition} on node ${node} ends at ${log.logEndOffset}`,
    );
    let shadow = this.#shadows.get(log);
    if (shadow === undefined) {
      // Made in this process life, and empty until now.
      shadow = LogShadow.of(log, { compacted: this.#isCompacted(replica.topic) });
      this.#shadows.set(log, shadow);
    }
    const watched: Watched = {
      node,
      key: keyOf(replica.key),
      shadow,
      highWatermark: 0,
      logEndOffset: -1,
      durableEndOffset: -1,
      leadingEpoch: undefined,
      isr: null,
      comparedEndOffset: 0,
      provedEpoch: undefined,
      replacements: shadow.replacements,
      seenAt: this.#step,
    };
    this.#watched.set(replica, watched);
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

  /** Some replicas of the node are gone: begun anew, deleted with their topics, or moved away. */
  #sweep(node: number, topics: ObservedImage["topics"]): void {
    const here = [...this.#watched].filter(([, watched]) => watched.node === node);
    const present = new Set(here.filter(([, { seenAt }]) => seenAt === this.#step).map(([, { key }]) => key));
    for (const [replica, { key, seenAt }] of here) {
      if (seenAt === this.#step) continue;
      this.#unwatch(replica);
      if (present.has(key)) continue;
      this.#shadows.delete(replica.replica.log);
      const partition = this.#partition(key, replica.topic);
      partition.durableEndOffsets.delete(node);
      const image = topics.get(replica.key.topicId)?.partitions[replica.key.partition];
      if (image === undefined) continue;
      partition.removedIn.set(node, image.leaderEpoch);
      demandCopies(node, replica, partition);
    }
  }

  #partition(key: string, topic: string): Partition {
    let partition = this.#partitions.get(key);
    if (partition === undefined) {
      partition = unseenPartition(this.#isCompacted(topic));
      this.#partitions.set(key, partition);
    }
    return partition;
  }
}
