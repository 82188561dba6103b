import type { TimerHandle } from "@chronik/wal";
import type { CoordinatorPorts, VerifiedProducer } from "../runtime/ports.ts";
import { type ShardWriter, storingError } from "../runtime/shard-writer.ts";
import type { StampClock } from "../runtime/stamp-clock.ts";
import { ConsumerGroup, type ConsumerGroupPorts } from "./consumer/consumer-group.ts";
import { consumerGroupTombstones } from "./consumer/stored-consumer-group.ts";
import type { Subscriptions } from "./consumer/subscriptions.ts";
import { Group } from "./group.ts";
import { type GroupOptions, MEMBER_ID_PREFIX_LENGTH_MAX, TIMER_LATENESS_MS_MAX } from "./group-options.ts";
import type { GroupPorts } from "./rebalance.ts";
import type { ShardImage } from "./shard-image.ts";
import type { StoredRecord } from "./stored-record.ts";

export type AnyGroup = Group | ConsumerGroup;
export type GroupProtocolName = "classic" | "consumer";

/** A group in a shard, with its timer. */
export interface HostedGroup {
  readonly group: AnyGroup;
  timer: TimerHandle | null;
  timerAtMs: number;
  /** Number of in-flight writes for the group. */
  writesInFlight: number;
}

/**
 * The live groups of one shard, each with a single timer. A group is created by its first request or loaded from the
 * log. It is dropped when it is idle and has no stored state.
 *
 * Invariants:
 * - Every group that is stored, or has a write in doubt, is hosted.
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

  /** Like {@link with}, for a joining member. An empty group switches to the member's protocol. */
  join<Result>(groupId: string, protocol: GroupProtocolName, use: (group: AnyGroup | null) => Result): Result {
    const known = this.#hosted.get(groupId);
    if (known === undefined || this.#mayBecome(protocol, known)) {
      this.#drop(groupId);
      this.#open(groupId, protocol);
    }
    return this.with(groupId, false, use);
  }

  /** Writes records of a group and keeps it hosted meanwhile. For `done`, see {@link ShardWriter.append}. */
  append(
    groupId: string,
    records: readonly StoredRecord[],
    done: (error: number) => void,
    producer?: VerifiedProducer,
  ): void {
    const hosted = this.#hosted.get(groupId);
    if (hosted !== undefined) hosted.writesInFlight++;
    const onWritten = (error: number) => {
      if (hosted !== undefined) hosted.writesInFlight--;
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

  /** An empty group can switch protocols. */
  #mayBecome(protocol: GroupProtocolName, { group, writesInFlight }: HostedGroup): boolean {
    const isSame = group instanceof Group === (protocol === "classic");
    return !isSame && group.isIdle && writesInFlight === 0 && !this.#isInDoubt(group.groupId);
  }

  /** Without `protocol`, uses the protocol of the stored group. */
  #open(groupId: string, protocol?: GroupProtocolName): HostedGroup {
    const stored = this.#image.groups.get(groupId);
    const isOfConsumers = protocol === undefined ? (stored?.consumer ?? null) !== null : protocol === "consumer";
    const options = this.#options;
    const group = isOfConsumers
      ? new ConsumerGroup({
          groupId,
          stored: stored?.consumer ?? null,
          options: options.consumersOf?.(groupId) ?? options.consumers,
          ports: this.#consumerPorts(groupId),
        })
      : new Group({ groupId, stored: stored?.metadata ?? null, options, ports: this.#groupPorts(groupId) });
    const hosted = { group, timer: null, timerAtMs: Number.POSITIVE_INFINITY, writesInFlight: 0 };
    this.#hosted.set(groupId, hosted);
    return hosted;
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
        const ended = before === null ? [] : consumerGroupTombstones(groupId, before);
        const records: StoredRecord[] = [...ended, { kind: "group", groupId, value: metadata }];
        this.append(groupId, records, (error) => done(storingError(error)));
      },
    };
  }

  #consumerPorts(groupId: string): ConsumerGroupPorts {
    const { clock, logger, random } = this.#ports;
    return {
      clock,
      logger,
      subscriptions: this.#subscriptions,
      newMemberId: () => random.uuid(),
      stampMs: () => this.#stamps.stampMs(),
      persist: (records, done) => {
        const hasMetadata = (this.#image.groups.get(groupId)?.metadata ?? null) !== null;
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

  /** Updates the timer after a change, or drops the group if it has no state left. */
  #afterChange(groupId: string, hosted: HostedGroup): void {
    if (this.#closed || this.#hosted.get(groupId) !== hosted) return;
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
