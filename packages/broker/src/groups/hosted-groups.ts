import { errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { CoordinatorPorts, StampClock, VerifiedProducer } from "../coordinator/index.ts";
import { type ShardWriter, storingError } from "../coordinator/index.ts";
import { ConsumerGroup, type ConsumerGroupPorts } from "./consumer/consumer-group.ts";
import { consumerGroupTombstones, type StoredConsumerGroup } from "./consumer/stored-consumer-group.ts";
import type { Subscriptions } from "./consumer/subscriptions.ts";
import type { Commit } from "./consumer/unstored-records.ts";
import { Group } from "./group.ts";
import { type GroupOptions, MEMBER_ID_PREFIX_LENGTH_MAX, TIMER_LATENESS_MS_MAX } from "./group-options.ts";
import { downgraded, shouldDowngrade, upgraded } from "./migration.ts";
import type { GroupPorts } from "./rebalance.ts";
import { inBatches } from "./record-batches.ts";
import type { ShardImage } from "./shard-image.ts";
import type { StoredRecord } from "./stored-record.ts";

export type AnyGroup = Group | ConsumerGroup;

/** A group in a shard, with its timer. */
export interface HostedGroup {
  /** Replaced when the group changes its protocol. */
  group: AnyGroup;
  timer: TimerHandle | null;
  timerAtMs: number;
  /** Number of in-flight writes for the group. */
  writesInFlight: number;
  /** How many of them contain consumer protocol records. */
  consumerWritesInFlight: number;
}

/**
 * The live groups of one shard, each with a single timer. A group is created by its first request or loaded from the
 * log. It is dropped when it is idle and has no stored state.
 *
 * Invariants:
 * - Every group that is stored, or has a write in doubt, is hosted.
 * - A classic record takes precedence over consumer protocol records. A conversion can span several batches, so an
 *   upgrade deletes the classic record last, and a downgrade writes it first.
 * - After {@link close}, no timer is set.
 */
export class HostedGroups {
  readonly #ports: CoordinatorPorts;
  readonly #options: GroupOptions;
  readonly #image: ShardImage;
  readonly #writer: ShardWriter<StoredRecord>;
  readonly #stamps: StampClock;
  readonly #subscriptions: Subscriptions;
  readonly #hosted = new Map<string, HostedGroup>();
  #closed = false;

  /** Opens all groups in `image`. */
  constructor(options: {
    ports: CoordinatorPorts;
    options: GroupOptions;
    image: ShardImage;
    writer: ShardWriter<StoredRecord>;
    stamps: StampClock;
    subscriptions: Subscriptions;
  }) {
    this.#subscriptions = options.subscriptions;
    this.#ports = options.ports;
    this.#options = options.options;
    this.#image = options.image;
    this.#writer = options.writer;
    this.#stamps = options.stamps;
    // A transaction marker may remove the last state of a group.
    options.image.onForgotten = (groupId) => {
      const hosted = this.#hosted.get(groupId);
      if (hosted !== undefined) this.#afterChange(groupId, hosted);
    };
    for (const groupId of options.image.groups.keys()) this.#arm(this.#open(groupId));
  }

  get groupIds(): IterableIterator<string> {
    return this.#hosted.keys();
  }

  get(groupId: string): HostedGroup | undefined {
    return this.#hosted.get(groupId);
  }

  /**
   * Calls `use` with the group, then updates its timer. A missing group is created as a classic group if `create` is
   * set; otherwise `use` gets null.
   */
  with<Result>(groupId: string, create: boolean, use: (group: AnyGroup | null) => Result): Result {
    const hosted = this.#hosted.get(groupId) ?? (create ? this.#open(groupId) : undefined);
    const result = use(hosted?.group ?? null);
    if (hosted !== undefined) this.#afterChange(groupId, hosted);
    return result;
  }

  /** Like {@link with}, for a classic member without an id. An empty group becomes a classic group. */
  joinClassic(groupId: string, use: (group: AnyGroup | null) => void): void {
    const hosted = this.#hosted.get(groupId) ?? this.#open(groupId);
    const { group } = hosted;
    if (group instanceof ConsumerGroup && group.isIdle && !this.isUnsettled(groupId)) this.#downgrade(hosted, group);
    this.with(groupId, false, use);
  }

  /**
   * Like {@link with}, for a consumer protocol member that joins. A classic group is converted first. `use` gets the
   * reason if that is impossible, or the classic group if the member has to retry.
   */
  joinConsumer(groupId: string, use: (group: AnyGroup | string | null) => void): void {
    const hosted = this.#hosted.get(groupId) ?? this.#open(groupId);
    const { group } = hosted;
    if (group instanceof ConsumerGroup || !this.#isReadyForUpgrade(hosted)) return this.with(groupId, false, use);
    const stored = upgraded(group, this.#options, this.#subscriptions.topics);
    if (typeof stored === "string") return use(stored);
    const hasMembers = group.state !== "Empty";
    const successor = this.#consumerGroup(groupId, stored, { replacesMembers: hasMembers });
    const commit: Commit = (done) => {
      if (hosted.group !== successor) return done(false);
      this.append(groupId, [{ kind: "group", groupId, value: null }], (error) => done(error === errorCodes.NONE));
    };
    const staleMemberIds = this.#image.groups.get(groupId)?.consumer?.members.keys() ?? [];
    successor.markConverted(staleMemberIds, hasMembers ? commit : null);
    hosted.group = successor;
    if (hasMembers) {
      SIMULATION: globalThis.chronikSometimes?.("a group is upgraded to the consumer protocol");
      this.#ports.logger.info("group was upgraded to the consumer protocol", { groupId, memberCount: successor.size });
    }
    this.with(groupId, false, use);
    group.die(errorCodes.REBALANCE_IN_PROGRESS);
  }

  /** Writes records of a group and keeps it hosted meanwhile. For `done`, see {@link ShardWriter.append}. */
  append(
    groupId: string,
    records: readonly StoredRecord[],
    done: (error: number) => void,
    producer?: VerifiedProducer,
  ): void {
    const hosted = this.#hosted.get(groupId);
    const count = (change: number) => {
      if (hosted === undefined) return;
      hosted.writesInFlight += change;
      if (records.some(isConsumerRecord)) hosted.consumerWritesInFlight += change;
    };
    count(1);
    const onWritten = (error: number) => {
      count(-1);
      done(error);
      if (hosted !== undefined) this.#afterChange(groupId, hosted);
    };
    this.#writer.append(records, onWritten, producer);
  }

  /** Whether the group has in-flight writes, or failed writes that may still be in the log. */
  isUnsettled(groupId: string): boolean {
    return (this.#hosted.get(groupId)?.writesInFlight ?? 0) > 0 || this.#isInDoubt(groupId);
  }

  /** Replaces a Dead group with its stored state, if any. */
  reopen(groupId: string): void {
    if (this.#closed) return;
    this.#drop(groupId);
    if (this.#isStored(groupId)) this.#arm(this.#open(groupId));
  }

  /** Drops idle groups that are no longer stored. */
  sweep(): void {
    for (const [groupId, hosted] of this.#hosted) this.#afterChange(groupId, hosted);
  }

  /** Fails pending requests with `error`. */
  close(error: number): void {
    this.#closed = true;
    for (const { group, timer } of this.#hosted.values()) {
      timer?.cancel();
      group.die(error);
    }
  }

  /** An upgrade must know all consumer protocol records that are in the log, in order to replace them. */
  #isReadyForUpgrade({ group, consumerWritesInFlight }: HostedGroup): boolean {
    const { groupId, state } = group;
    if (state === "Empty") return !this.isUnsettled(groupId);
    const isInDoubt = this.#writer.isInDoubt((record) => record.groupId === groupId && isConsumerRecord(record));
    return state !== "Dead" && consumerWritesInFlight === 0 && !isInDoubt;
  }

  /** Replaces a group that has no consumer protocol members with a classic group. */
  #downgrade(hosted: HostedGroup, group: ConsumerGroup): void {
    const { groupId, size: memberCount } = group;
    const state = downgraded(group, this.#subscriptions.topics, this.#stamps.stampMs());
    const ports = this.#groupPorts(groupId);
    group.die(errorCodes.COORDINATOR_NOT_AVAILABLE);
    hosted.group = new Group({ groupId, ...state, options: this.#options, ports });
    if (memberCount === 0) return;
    SIMULATION: globalThis.chronikSometimes?.("a group is downgraded to the classic protocol");
    ports.logger.info("group was downgraded to the classic protocol", { groupId, memberCount });
    ports.persist(state.stored, (error) => {
      // Harmless: the next assignment writes the record again, and a new coordinator would repeat the downgrade.
      if (error !== errorCodes.NONE) ports.logger.warn("a downgraded group could not be stored", { groupId, error });
    });
  }

  /** Deletes the consumer protocol records that a classic record has superseded. */
  #deleteConsumerRecords(groupId: string): void {
    const stale = this.#image.groups.get(groupId)?.consumer ?? null;
    if (stale === null || !(this.#hosted.get(groupId)?.group instanceof Group)) return;
    for (const batch of inBatches(consumerGroupTombstones(groupId, stale))) {
      this.append(groupId, batch, (error) => {
        if (error === errorCodes.NONE) return;
        // Harmless: they are ignored, and deleted with the group's next record.
        this.#ports.logger.warn("records of a downgraded group could not be deleted", { groupId, error });
      });
    }
  }

  /** Opens the stored group, or else an empty classic group. */
  #open(groupId: string): HostedGroup {
    const { metadata = null, consumer = null } = this.#image.groups.get(groupId) ?? {};
    const group =
      metadata === null && consumer !== null
        ? this.#consumerGroup(groupId, consumer, { replacesMembers: false })
        : new Group({ groupId, stored: metadata, options: this.#options, ports: this.#groupPorts(groupId) });
    const timer = { timer: null, timerAtMs: Number.POSITIVE_INFINITY };
    const hosted = { group, ...timer, writesInFlight: 0, consumerWritesInFlight: 0 };
    this.#hosted.set(groupId, hosted);
    return hosted;
  }

  #consumerGroup(groupId: string, stored: StoredConsumerGroup, origin: { replacesMembers: boolean }): ConsumerGroup {
    const ports = this.#consumerPorts(groupId, origin);
    const options = this.#options.consumersOf?.(groupId) ?? this.#options.consumers;
    return new ConsumerGroup({ groupId, stored, options, ports });
  }

  #drop(groupId: string): void {
    this.#hosted.get(groupId)?.timer?.cancel();
    this.#hosted.delete(groupId);
  }

  #groupPorts(groupId: string): GroupPorts {
    const { clock, logger, random } = this.#ports;
    return {
      clock,
      logger,
      newMemberId: (prefix) => `${prefix.slice(0, MEMBER_ID_PREFIX_LENGTH_MAX)}-${random.uuid()}`,
      stampMs: () => this.#stamps.stampMs(),
      persist: (metadata, done) => {
        const before = this.#image.groups.get(groupId)?.consumer ?? null;
        const ended = before === null || before.members.size > 0 ? [] : consumerGroupTombstones(groupId, before);
        const records: StoredRecord[] = [...ended, { kind: "group", groupId, value: metadata }];
        this.append(groupId, records, (error) => {
          if (error === errorCodes.NONE) this.#deleteConsumerRecords(groupId);
          done(storingError(error));
        });
      },
    };
  }

  /** Unless the group replaces a classic group with members, its first batch also deletes the classic record. */
  #consumerPorts(groupId: string, { replacesMembers }: { replacesMembers: boolean }): ConsumerGroupPorts {
    const { clock, logger, random } = this.#ports;
    return {
      clock,
      logger,
      subscriptions: this.#subscriptions,
      newMemberId: () => random.uuid(),
      stampMs: () => this.#stamps.stampMs(),
      persist: (records, done) => {
        const hasMetadata = !replacesMembers && (this.#image.groups.get(groupId)?.metadata ?? null) !== null;
        const ended: StoredRecord[] = hasMetadata ? [{ kind: "group", groupId, value: null }] : [];
        this.append(groupId, [...ended, ...records], (error) => done(storingError(error)));
      },
    };
  }

  #isStored(groupId: string): boolean {
    return this.#image.groups.has(groupId) || this.#isInDoubt(groupId);
  }

  #isInDoubt(groupId: string): boolean {
    return this.#writer.isInDoubt((record) => record.groupId === groupId);
  }

  /** Downgrades the group if that is due. Then updates its timer, or drops it if it has no state left. */
  #afterChange(groupId: string, hosted: HostedGroup): void {
    if (this.#closed || this.#hosted.get(groupId) !== hosted) return;
    const { group } = hosted;
    if (group instanceof ConsumerGroup && shouldDowngrade(group, this.#options)) this.#downgrade(hosted, group);
    const isUnused = hosted.group.isIdle && hosted.writesInFlight === 0 && !this.#isStored(groupId);
    if (isUnused) this.#drop(groupId);
    else this.#arm(hosted);
  }

  /** A timer that fires early is cheaper than one that is reset on every heartbeat. */
  #arm(hosted: HostedGroup): void {
    const { wakeMs } = hosted.group;
    if (hosted.timer !== null && hosted.timerAtMs <= wakeMs) return;
    hosted.timer?.cancel();
    hosted.timer = null;
    if (wakeMs === Number.POSITIVE_INFINITY) return;
    hosted.timerAtMs = wakeMs;
    const delayMs = Math.max(0, Math.ceil(wakeMs - this.#ports.clock.monotonicMs()));
    hosted.timer = this.#ports.timers.set(delayMs, () => this.#wake(hosted));
  }

  #wake(hosted: HostedGroup): void {
    hosted.timer = null;
    const lateMs = this.#ports.clock.monotonicMs() - hosted.timerAtMs;
    if (lateMs > TIMER_LATENESS_MS_MAX) hosted.group.startOver(lateMs);
    else hosted.group.tick();
    this.#afterChange(hosted.group.groupId, hosted);
  }
}

function isConsumerRecord({ kind }: StoredRecord): boolean {
  return kind !== "offset" && kind !== "group";
}
