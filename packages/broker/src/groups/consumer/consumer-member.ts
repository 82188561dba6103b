import type { TopicId } from "../../metadata/index.ts";
import type { MemberAssignment, MemberMetadata } from "./member.ts";
import type { Partitions } from "./owned-partitions.ts";
import type { Subscriber } from "./subscriptions.ts";

/** A member of a consumer protocol group. */
export class ConsumerMember implements Subscriber {
  readonly memberId: string;
  metadata: MemberMetadata;
  assignment: MemberAssignment;
  /** The target assignment. */
  target: Partitions = new Map();
  /** See {@link Subscriber}. */
  maySee: ((topic: string) => boolean) | null = null;
  /** False from a change of its assignment until the member reports that it owns exactly those partitions. */
  hasAcknowledged = true;
  /** Monotonic time at which the session expires. */
  sessionDeadlineMs = Number.POSITIVE_INFINITY;
  /**
   * Deadline for acknowledging a revocation, or for a classic member's next JoinGroup or SyncGroup. Infinity if none is
   * pending.
   */
  revocationDeadlineMs = Number.POSITIVE_INFINITY;

  constructor(memberId: string, metadata: MemberMetadata, assignment: MemberAssignment) {
    this.memberId = memberId;
    this.metadata = metadata;
    this.assignment = assignment;
  }

  get isClassic(): boolean {
    return this.metadata.classic !== undefined;
  }

  get deadlineMs(): number {
    return Math.min(this.sessionDeadlineMs, this.revocationDeadlineMs);
  }
}

/**
 * The members of a group and the owner of each partition.
 *
 * Invariant: a partition has at most one owner, and an instance id at most one member.
 */
export class Roster {
  readonly #members = new Map<string, ConsumerMember>();
  readonly #byInstance = new Map<string, ConsumerMember>();
  readonly #owners = new Map<TopicId, Map<number, ConsumerMember>>();
  /** A member never changes its protocol: a restarted client is a new member. */
  readonly #classic = new Set<ConsumerMember>();

  get classicSize(): number {
    return this.#classic.size;
  }

  /** Whether all classic members support the assignor. */
  allClassicSupport(protocolName: string): boolean {
    for (const { metadata } of this.#classic) {
      if (!metadata.classic!.protocols.some(({ name }) => name === protocolName)) return false;
    }
    return true;
  }

  get size(): number {
    return this.#members.size;
  }

  /** Returns the members in join order. */
  all(): IterableIterator<ConsumerMember> {
    return this.#members.values();
  }

  has(memberId: string): boolean {
    return this.#members.has(memberId);
  }

  find(memberId: string): ConsumerMember | undefined {
    return this.#members.get(memberId);
  }

  findInstance(instanceId: string): ConsumerMember | undefined {
    return this.#byInstance.get(instanceId);
  }

  add(member: ConsumerMember): void {
    const { instanceId } = member.metadata;
    this.#members.set(member.memberId, member);
    if (member.isClassic) this.#classic.add(member);
    if (instanceId !== null) this.#byInstance.set(instanceId, member);
    this.#own(member);
  }

  remove(member: ConsumerMember): void {
    const { instanceId } = member.metadata;
    this.#members.delete(member.memberId);
    this.#classic.delete(member);
    if (instanceId !== null && this.#byInstance.get(instanceId) === member) this.#byInstance.delete(instanceId);
    this.#disown(member);
  }

  assign(member: ConsumerMember, assignment: MemberAssignment): void {
    this.#disown(member);
    member.assignment = assignment;
    this.#own(member);
  }

  isFree(topicId: TopicId, partition: number): boolean {
    return !this.#owners.get(topicId)?.has(partition);
  }

  #own(member: ConsumerMember): void {
    const { assigned, revoking } = member.assignment;
    for (const owned of [assigned, revoking]) {
      for (const [topicId, partitions] of owned) {
        const ofTopic = this.#owners.getOrInsertComputed(topicId, () => new Map());
        for (const partition of partitions.keys()) ofTopic.set(partition, member);
      }
    }
  }

  #disown(member: ConsumerMember): void {
    const { assigned, revoking } = member.assignment;
    for (const owned of [assigned, revoking]) {
      for (const [topicId, partitions] of owned) {
        const ofTopic = this.#owners.get(topicId);
        for (const partition of partitions.keys()) if (ofTopic?.get(partition) === member) ofTopic.delete(partition);
        if (ofTopic?.size === 0) this.#owners.delete(topicId);
      }
    }
  }
}
