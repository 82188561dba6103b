import { errorCodes } from "@chronik/kafka-protocol";
import { Scope, sleep, type Task } from "@chronik/wal/internal";
import type { CoordinatorPorts, CoordinatorShard, LedPartition } from "../coordinator/index.ts";
import { type ShardWriter, StampClock, storingError } from "../coordinator/index.ts";
import type { AddPartitions, TransactionEnd } from "../partitions/index.ts";
import { ABANDONED_AFTER_MS, type AbandonedGroup, lastUseMs, surplusGroups } from "./abandoned-groups.ts";
import { ConsumerGroup } from "./consumer/consumer-group.ts";
import type { ConsumerGroupDescription } from "./consumer/heartbeat-messages.ts";
import type { Subscriptions } from "./consumer/subscriptions.ts";
import { DeletedOffsets } from "./deleted-offsets.ts";
import { Group } from "./group.ts";
import type { GroupDescription, ListedGroup } from "./group-messages.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import type { GroupOptions } from "./group-options.ts";
import { type AnyGroup, HostedGroups } from "./hosted-groups.ts";
import { OffsetCommits } from "./offset-commits.ts";
import { expiredOffsets } from "./offset-expiry.ts";
import type {
  DeleteOffsetsRequest,
  DeleteOffsetsResult,
  FetchedTopic,
  FetchOffsetsRequest,
  FetchOffsetsResult,
} from "./offset-messages.ts";
import { inBatches } from "./record-batches.ts";
import { RestoredOffsets } from "./restore/restored-offsets.ts";
import type { ShardImage, StoredGroup } from "./shard-image.ts";
import { HostedShareGroups } from "./share/hosted-share-groups.ts";
import type { ShareGroupServices } from "./share/ports.ts";
import type { StoredRecord } from "./stored-record.ts";
import { groupTombstones, offsetTombstone, topicTombstones } from "./tombstones.ts";

/**
 * The groups and offsets of one `__consumer_offsets` partition, for one leader epoch.
 *
 * Committed state ({@link ShardImage}) is kept strictly separate from live state ({@link Group}). Offsets exist only in
 * the committed state.
 *
 * Invariant: after {@link close}, nothing is written and no request is pending.
 */
export class GroupShard implements CoordinatorShard {
  readonly commits: OffsetCommits;
  readonly restoredOffsets: RestoredOffsets;
  readonly shareGroups: HostedShareGroups;
  readonly deletedOffsets: DeletedOffsets;
  readonly #ports: CoordinatorPorts;
  readonly #options: GroupOptions;
  readonly #image: ShardImage;
  readonly #writer: ShardWriter<StoredRecord>;
  readonly #groups: HostedGroups;
  readonly #scope: Scope;

  /** `image` is the committed content of the log; `writer` updates it. */
  constructor(setup: {
    at: LedPartition;
    image: ShardImage;
    writer: ShardWriter<StoredRecord>;
    ports: CoordinatorPorts;
    options: GroupOptions;
    transactions: AddPartitions;
    subscriptions: Subscriptions;
    shares: ShareGroupServices;
  }) {
    const { at, image, writer, ports, options, transactions, subscriptions } = setup;
    this.#scope = new Scope(ports.timers);
    this.#ports = ports;
    this.#options = options;
    this.#image = image;
    this.#writer = writer;
    const stamps = new StampClock(ports.clock, image.newestStampMs);
    const groups = new HostedGroups({ ports, options, image, writer, stamps, subscriptions });
    this.#groups = groups;
    const { topics } = subscriptions;
    const shareGroups = new HostedShareGroups({ ...setup, topics, others: groups });
    this.shareGroups = shareGroups;
    this.deletedOffsets = new DeletedOffsets({ image, writer, groups, topics, scope: this.#scope });
    this.commits = new OffsetCommits({
      deleted: this.deletedOffsets,
      at,
      log: ports.log,
      options,
      groups,
      shareGroups,
      stamps,
      transactions,
      topics,
    });
    this.restoredOffsets = new RestoredOffsets({ image, writer, groups, stamps, topics, deleted: this.deletedOffsets });
    this.#scope.run(this.#expirePeriodically());
  }

  /** The committed state of each group, for metrics. Abandoned groups are left out, so that they cost no series. */
  get storedGroups(): Iterable<[groupId: string, stored: StoredGroup]> {
    const untilMs = this.#abandonedUntilMs();
    return this.#image.groups.entries().filter(([groupId, stored]) => this.#lastUseMs(groupId, stored) > untilMs);
  }

  *listed(): IterableIterator<ListedGroup> {
    for (const groupId of this.#groups.groupIds) {
      const { group } = this.#groups.get(groupId)!;
      const type = group instanceof Group ? "classic" : "consumer";
      yield { groupId, protocolType: group.protocolType ?? "", state: group.state, type };
    }
    yield* this.shareGroups.listed();
  }

  /** Returns null if there is no classic group with this id. */
  describe(groupId: string): GroupDescription | null {
    const group = this.#groups.get(groupId)?.group;
    return group instanceof Group ? group.describe() : null;
  }

  /** Returns null if there is no consumer protocol group with this id. */
  describeConsumers(groupId: string): ConsumerGroupDescription | null {
    const group = this.#groups.get(groupId)?.group;
    return group instanceof ConsumerGroup ? group.describe() : null;
  }

  /** See {@link HostedGroups.with}. */
  with<Result>(groupId: string, create: boolean, use: (group: AnyGroup | null) => Result): Result {
    return this.#groups.with(groupId, create, use);
  }

  /** See {@link HostedGroups.joinClassic}. */
  joinClassic(groupId: string, use: (group: AnyGroup | null) => void): void {
    this.#groups.joinClassic(groupId, use);
  }

  /** See {@link HostedGroups.joinConsumer}. */
  joinConsumer(groupId: string, use: (group: AnyGroup | string | null) => void): void {
    this.#groups.joinConsumer(groupId, use);
  }

  /**
   * Writes a marker that applies or discards the transaction's offsets. Calls `done` asynchronously with 0 or the log's
   * error code.
   */
  endTransaction(end: TransactionEnd, done: (error: number) => void): void {
    this.#writer.appendEnd(end, (error) => {
      this.deletedOffsets.transactionEnded();
      done(error);
    });
  }

  fetch(request: FetchOffsetsRequest, respond: (finish: FetchOffsetsResult) => void): void {
    const group = this.#groups.get(request.groupId)?.group;
    const memberError =
      group instanceof ConsumerGroup && request.member ? group.checkFetch(request.member) : errorCodes.NONE;
    if (memberError !== errorCodes.NONE) return respond({ errorCode: memberError, topics: [] });
    const finish = (error: number) => {
      if (error === errorCodes.NONE) respond({ errorCode: error, topics: this.#fetched(request) });
      // The only error from which older consumers recover here.
      else respond({ errorCode: errorCodes.NOT_COORDINATOR, topics: [] });
    };
    if (request.requireStable) this.#writer.whenSettled(finish);
    else finish(errorCodes.NONE);
  }

  /** Deletes an empty group and all its offsets. */
  deleteGroup(groupId: string, respond: (error: number) => void): void {
    if (this.shareGroups.has(groupId)) return this.shareGroups.delete(groupId, respond);
    const hosted = this.#groups.get(groupId);
    if (hosted === undefined || hosted.group.state === "Dead") return respond(errorCodes.GROUP_ID_NOT_FOUND);
    if (hosted.group.state !== "Empty") return respond(errorCodes.NON_EMPTY_GROUP);
    // Reject new requests, then wait for in-flight writes so that their records are deleted too.
    hosted.group.die(errorCodes.COORDINATOR_NOT_AVAILABLE);
    this.#writer.whenSettled((error) => {
      if (error !== errorCodes.NONE || this.#writer.isInDoubt((record) => record.groupId === groupId)) {
        // A record that may be in the log but is not in the image cannot be deleted.
        this.#groups.reopen(groupId);
        return respond(error === errorCodes.NONE ? errorCodes.COORDINATOR_NOT_AVAILABLE : storingError(error));
      }
      const stored = this.#image.groups.get(groupId);
      const records = stored === undefined ? [] : groupTombstones(groupId, stored);
      this.#deleteDeadGroup(groupId, records, (deleteError) => respond(storingError(deleteError)));
    });
  }

  /** Handles OffsetDelete (KIP-496). Offsets of subscribed topics are kept. */
  deleteOffsets(request: DeleteOffsetsRequest, respond: (finish: DeleteOffsetsResult) => void): void {
    const { groupId } = request;
    const group = this.#groups.get(groupId)?.group;
    const errorCode = group?.checkOffsetDelete() ?? errorCodes.GROUP_ID_NOT_FOUND;
    if (group === undefined || errorCode !== errorCodes.NONE) return respond({ errorCode, topics: [] });
    const { subscribedTopics } = group;
    const topics = request.topics.map(({ topic, partitions }) => {
      const isSubscribed = subscribedTopics?.has(topic) ?? true;
      const own = isSubscribed ? errorCodes.GROUP_SUBSCRIBED_TO_TOPIC : errorCodes.NONE;
      return { topic, errors: partitions.map((partition) => ({ partition, errorCode: own })) };
    });
    const stored = this.#image.groups.get(groupId);
    const isStored = (topic: string, partition: number) =>
      stored?.offsets.get(topic)?.has(partition) || stored?.pending.get(topic)?.has(partition);
    const records = topics.flatMap(({ topic, errors }) =>
      errors
        .filter(({ partition, errorCode }) => errorCode === errorCodes.NONE && isStored(topic, partition))
        .map(({ partition }) => offsetTombstone(groupId, topic, partition)),
    );
    this.#appendTombstones(groupId, records, (error) => {
      if (error === errorCodes.NONE) respond({ errorCode: errorCodes.NONE, topics });
      else respond({ errorCode: storingError(error), topics: [] });
    });
  }

  /** Deletes the offsets of deleted topics, so that a recreated topic does not inherit them. */
  topicsDeleted(topics: ReadonlySet<string>): void {
    this.shareGroups.topicsChanged();
    for (const [groupId, stored] of this.#image.groups) {
      const records = [...topics].flatMap((topic) => topicTombstones(groupId, stored, topic));
      if (records.length === 0) continue;
      this.#appendTombstones(groupId, records, (error) => {
        if (error !== errorCodes.NONE)
          this.#ports.logger.warn("committed offsets of deleted topics could not be removed", { groupId, error });
      });
    }
  }

  /** Closes the shard on loss of leadership or shutdown. Pending requests fail with NOT_COORDINATOR. */
  close(): void {
    this.#scope.close();
    this.shareGroups.close();
    this.#groups.close(errorCodes.NOT_COORDINATOR);
  }

  /** Calls `done` with the first error, or 0. */
  #appendTombstones(groupId: string, records: readonly StoredRecord[], done: (error: number) => void): void {
    const batches = inBatches(records);
    if (batches.length === 0) return done(errorCodes.NONE);
    let first: number = errorCodes.NONE;
    let left = batches.length;
    for (const batch of batches) {
      this.#groups.append(groupId, batch, (error) => {
        if (first === errorCodes.NONE) first = error;
        if (--left === 0) done(first);
      });
    }
  }

  /** Writes the tombstones of a Dead group. If the write fails, the group is restored from its stored state. */
  #deleteDeadGroup(groupId: string, records: readonly StoredRecord[], done: (error: number) => void): void {
    this.#appendTombstones(groupId, records, (error) => {
      this.#groups.reopen(groupId);
      done(error);
    });
  }

  #fetched({ groupId, topics, requireStable }: FetchOffsetsRequest): readonly FetchedTopic[] {
    const stored = this.#image.groups.get(groupId);
    const pending = requireStable ? stored?.pending : undefined;
    const fetched = (topic: string, partitions: Iterable<number>): FetchedTopic => ({
      topic,
      partitions: [...partitions].map((partition) => {
        const isHidden = (offset?: CommittedOffset | null) => !!offset && this.deletedOffsets.hides(topic, offset);
        const committed = stored?.offsets.get(topic)?.get(partition);
        const holders = pending?.get(topic)?.get(partition)?.values() ?? [];
        return {
          partition,
          committed: isHidden(committed) ? undefined : committed,
          isUnstable: [...holders].some(({ value }) => !isHidden(value)),
        };
      }),
    });
    if (topics !== null) return topics.map(({ topic, partitions }) => fetched(topic, partitions));
    const all = new Set([...(stored?.offsets.keys() ?? []), ...(pending?.keys() ?? [])]);
    return [...all].flatMap((topic) => {
      const committed = stored?.offsets.get(topic)?.keys() ?? [];
      const found = fetched(topic, new Set([...committed, ...(pending?.get(topic)?.keys() ?? [])]));
      const partitions = found.partitions.filter((each) => each.committed !== undefined || each.isUnstable);
      return partitions.length === 0 ? [] : { topic, partitions };
    });
  }

  *#expirePeriodically(): Task {
    for (;;) {
      yield* sleep(this.#options.offsetsRetentionCheckIntervalMs, this.#ports.expirationTimers);
      this.#expire();
      this.#deleteSurplusGroups();
    }
  }

  #expire(): void {
    this.#groups.sweep();
    for (const [groupId, stored] of this.#image.groups) {
      const group = this.#groups.get(groupId)?.group;
      const keptTopics = group?.keptTopics;
      if (group === undefined || keptTopics === undefined) continue;
      const { tombstones, wholeGroup } = expiredOffsets({
        groupId,
        stored,
        keptTopics,
        hasMembers: !group.isIdle,
        emptySinceMs: group.emptySinceMs,
        time: this.#ports.retentionTime,
        retentionMs: this.#options.offsetsRetentionMs,
      });
      // A tombstone would overwrite an in-flight commit.
      if (tombstones.length === 0 || this.#groups.isUnsettled(groupId)) continue;
      SIMULATION: globalThis.chronikSometimes?.("committed offsets expire");
      const done = (error: number) => this.#reportExpiry({ groupId, count: tombstones.length, error });
      if (!wholeGroup) this.#appendTombstones(groupId, tombstones, done);
      else {
        group.die(errorCodes.COORDINATOR_NOT_AVAILABLE);
        this.#deleteDeadGroup(groupId, tombstones, done);
      }
    }
  }

  #deleteSurplusGroups(): void {
    const untilMs = this.#abandonedUntilMs();
    const abandoned: AbandonedGroup[] = [];
    for (const [groupId, stored] of this.#image.groups) {
      const usedMs = this.#lastUseMs(groupId, stored);
      if (usedMs <= untilMs && !this.#groups.isUnsettled(groupId)) abandoned.push({ groupId, stored, usedMs });
    }
    const { retentionTime, logger } = this.#ports;
    for (const { groupId, stored } of surplusGroups(abandoned, retentionTime, this.#options.topicRetentionMs)) {
      this.#groups.get(groupId)!.group.die(errorCodes.COORDINATOR_NOT_AVAILABLE);
      this.#deleteDeadGroup(groupId, groupTombstones(groupId, stored), (error) => {
        if (error === errorCodes.NONE) logger.info("too many abandoned groups; one was deleted", { groupId });
        else logger.warn("an abandoned group could not be deleted; retrying later", { groupId, error });
      });
    }
  }

  /** Groups that have not been used since this time are abandoned. None is if offsets expire by age. */
  #abandonedUntilMs(): number {
    if (Number.isFinite(this.#options.offsetsRetentionMs)) return Number.NEGATIVE_INFINITY;
    return this.#ports.retentionTime.nowMs(ABANDONED_AFTER_MS) - ABANDONED_AFTER_MS;
  }

  /** Returns Infinity for a group that is in use, or that the next check deletes because it has no offsets. */
  #lastUseMs(groupId: string, stored: StoredGroup): number {
    const group = this.#groups.get(groupId)?.group;
    return group?.isIdle && stored.offsets.size > 0 ? lastUseMs(stored, group.emptySinceMs) : Number.POSITIVE_INFINITY;
  }

  #reportExpiry(report: { groupId: string; count: number; error: number }): void {
    if (report.error === errorCodes.NONE) this.#ports.logger.info("expired offsets were removed", report);
    else this.#ports.logger.warn("expired offsets could not be removed", report);
  }
}
