import { errorCodes } from "@chronik/kafka-protocol";
import { type Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import { failedHeartbeat, type HeartbeatResult } from "../consumer/heartbeat-messages.ts";
import { type Partitions, samePartitions, topicPartitionsOf } from "../consumer/owned-partitions.ts";
import { TIMER_LATENESS_MS_MAX } from "../group-options.ts";
import type { ShareGroupPorts } from "./ports.ts";
import type { DescribedShareMember, ShareHeartbeatRequest } from "./share-messages.ts";
import { assignShares } from "./simple-assignor.ts";
import type { ShareAssignment, ShareGroupRecord, ShareMemberMetadata, StoredShareGroup } from "./stored-share-group.ts";

export interface ShareMember {
  readonly memberId: string;
  metadata: ShareMemberMetadata;
  target: Partitions;
  assignment: ShareAssignment;
  /** Monotonic time at which the session expires. */
  deadlineMs: number;
}

/** The group that the members belong to. */
export interface MembersOwner {
  readonly groupId: string;
  /** Closes with the group. */
  readonly scope: Scope;
  /** Returns the partitions that may be assigned. */
  assignable(): Partitions;
  /** Marks a record as changed. */
  touch(kind: ShareGroupRecord["kind"], memberId?: string): void;
  /** Called after a timer has removed members. */
  onExpired(): void;
}

const NOTHING: Partitions = new Map();
const UNASSIGNED: ShareAssignment = { memberEpoch: 0, previousMemberEpoch: 0, assigned: NOTHING };

/**
 * The members of a share group, with their sessions and assignments. Partitions are not exclusive, so a member gets its
 * target assignment with its next heartbeat and never has to revoke anything.
 */
export class ShareMembers {
  readonly #owner: MembersOwner;
  readonly #ports: ShareGroupPorts;
  readonly #members = new Map<string, ShareMember>();
  #epoch: number;
  readonly #sessionCheck: TaskSlot;
  #sessionCheckAtMs = 0;

  /** The sessions of stored members restart. */
  constructor(owner: MembersOwner, ports: ShareGroupPorts, stored: StoredShareGroup | null) {
    this.#owner = owner;
    this.#ports = ports;
    this.#sessionCheck = new TaskSlot(owner.scope);
    this.#epoch = Math.max(stored?.epoch ?? 0, stored?.targetEpoch ?? 0);
    for (const [memberId, { metadata, target, assignment }] of stored?.members ?? []) {
      // A change can span several batches, of which only the first ones may have been committed.
      this.#epoch = Math.max(this.#epoch, assignment?.memberEpoch ?? 0);
      if (metadata === null) this.#touch(memberId);
      else this.#renew(this.#add(memberId, metadata, target ?? NOTHING, assignment ?? UNASSIGNED));
    }
  }

  get epoch(): number {
    return this.#epoch;
  }

  get size(): number {
    return this.#members.size;
  }

  get topicNames(): ReadonlySet<string> {
    return new Set([...this.#members.values()].flatMap(({ metadata }) => metadata.topicNames));
  }

  find(memberId: string): Readonly<ShareMember> | undefined {
    return this.#members.get(memberId);
  }

  describe(): DescribedShareMember[] {
    return [...this.#members.values()].map(({ memberId, metadata, assignment }) => ({
      ...metadata,
      memberId,
      memberEpoch: assignment.memberEpoch,
      assignment: topicPartitionsOf(assignment.assigned),
    }));
  }

  /** Applies a heartbeat. The caller stores the changes before it responds, and sets the heartbeat interval. */
  heartbeat(request: ShareHeartbeatRequest): HeartbeatResult {
    const { groupId, memberId, memberEpoch } = request;
    const known = this.#members.get(memberId);
    const rejection = this.#check(known, memberEpoch);
    if (rejection !== null) return rejection;
    const accepted = { ...failedHeartbeat(errorCodes.NONE), memberId, memberEpoch };
    if (memberEpoch < 0) {
      this.#ports.logger.info("share group member left", { groupId, memberId });
      this.#remove([memberId]);
      return accepted;
    }
    const member = this.#update(known, request);
    this.#renew(member);
    const { assignment, target } = member;
    const isChanged = !samePartitions(assignment.assigned, target);
    if (isChanged || assignment.memberEpoch !== this.#epoch) {
      // The epoch that the member knows stays valid however many responses it misses.
      member.assignment = { memberEpoch: this.#epoch, previousMemberEpoch: memberEpoch, assigned: target };
      this.#owner.touch("shareAssignment", memberId);
    }
    const includesAssignment = isChanged || request.topicNames !== null || memberEpoch !== assignment.memberEpoch;
    return { ...accepted, memberEpoch: this.#epoch, assignment: includesAssignment ? topicPartitionsOf(target) : null };
  }

  /** Recomputes the target assignment. Bumps the group epoch if it changed, or if `force` is set. */
  retarget(force = false): void {
    const { topics } = this.#ports;
    const subscribers = [...this.#members.values()].map(({ memberId, metadata, target }) => ({
      memberId,
      topics: new Set(metadata.topicNames.flatMap((name) => topics.idOf(name) ?? [])),
      before: target,
    }));
    const changed = [...assignShares(subscribers, this.#owner.assignable())].filter(
      ([memberId, target]) => !samePartitions(this.#members.get(memberId)!.target, target),
    );
    if (changed.length === 0 && !force && this.#epoch > 0) return;
    // The epoch is written first, so that a partial write does not change a target within an epoch.
    this.#epoch++;
    this.#owner.touch("shareGroup");
    this.#owner.touch("shareTargetEpoch");
    for (const [memberId, target] of changed) {
      this.#members.get(memberId)!.target = target;
      this.#owner.touch("shareTarget", memberId);
    }
  }

  /** Returns the error response, or null. */
  #check(member: ShareMember | undefined, epoch: number): HeartbeatResult | null {
    const { sizeMax } = this.#ports;
    if (member === undefined) {
      if (epoch !== 0) return failedHeartbeat(errorCodes.UNKNOWN_MEMBER_ID, "the group has no member with this id");
      if (this.size < sizeMax) return null;
      const message = `the share group has reached its maximum size of ${sizeMax} members (group.share.max.size)`;
      return failedHeartbeat(errorCodes.GROUP_MAX_SIZE_REACHED, message);
    }
    const { memberEpoch, previousMemberEpoch } = member.assignment;
    if (epoch <= 0 || epoch === memberEpoch || epoch === previousMemberEpoch) return null;
    const message = `member epoch ${epoch} is not the current epoch ${memberEpoch}; the member must rejoin`;
    return failedHeartbeat(errorCodes.FENCED_MEMBER_EPOCH, message);
  }

  #update(known: ShareMember | undefined, request: ShareHeartbeatRequest): ShareMember {
    const { groupId, memberId, clientId, clientHost } = request;
    const before = known?.metadata;
    const rackId = request.rackId ?? before?.rackId ?? null;
    const topicNames = request.topicNames ? [...new Set(request.topicNames)].sort() : (before?.topicNames ?? []);
    const metadata = { rackId, clientId, clientHost, topicNames };
    const member = known ?? this.#add(memberId, metadata, NOTHING, UNASSIGNED);
    member.metadata = metadata;
    if (known === undefined) this.#ports.logger.info("share group member joined", { groupId, memberId });
    const hasSameTopics =
      before?.topicNames.length === topicNames.length && before.topicNames.every((name, i) => name === topicNames[i]);
    const isSameClient = before?.rackId === rackId && before.clientId === clientId && before.clientHost === clientHost;
    if (!hasSameTopics || !isSameClient) this.#owner.touch("shareMember", memberId);
    if (!hasSameTopics) this.retarget(true);
    return member;
  }

  #add(memberId: string, metadata: ShareMemberMetadata, target: Partitions, assignment: ShareAssignment): ShareMember {
    const member = { memberId, metadata, target, assignment, deadlineMs: 0 };
    this.#members.set(memberId, member);
    return member;
  }

  #remove(memberIds: readonly string[]): void {
    for (const memberId of memberIds) {
      this.#members.delete(memberId);
      this.#touch(memberId);
    }
    this.retarget(true);
  }

  #touch(memberId: string): void {
    for (const kind of ["shareAssignment", "shareTarget", "shareMember"] as const) this.#owner.touch(kind, memberId);
  }

  #renew(member: ShareMember): void {
    const { sessionTimeoutMs } = this.#ports.settingsOf(this.#owner.groupId);
    member.deadlineMs = this.#ports.clock.monotonicMs() + sessionTimeoutMs;
    this.#wakeBy(member.deadlineMs);
  }

  /** A timer that fires early is cheaper than one that is reset on every heartbeat. */
  #wakeBy(atMs: number): void {
    if (this.#sessionCheck.isRunning && this.#sessionCheckAtMs <= atMs) return;
    this.#sessionCheckAtMs = atMs;
    const delayMs = Math.max(0, Math.ceil(atMs - this.#ports.clock.monotonicMs()));
    this.#sessionCheck.start(sleep(delayMs), () => this.#expire(atMs));
  }

  #expire(dueMs: number): void {
    const nowMs = this.#ports.clock.monotonicMs();
    const memberIds: string[] = [];
    for (const member of this.#members.values()) {
      if (nowMs - dueMs > TIMER_LATENESS_MS_MAX) this.#renew(member);
      else if (member.deadlineMs > nowMs) this.#wakeBy(member.deadlineMs);
      else memberIds.push(member.memberId);
    }
    if (memberIds.length === 0) return;
    SIMULATION: globalThis.chronikSometimes?.("a share group member's session expires");
    const { groupId } = this.#owner;
    this.#ports.logger.info("share group members were removed: their session timed out", { groupId, memberIds });
    this.#remove(memberIds);
    this.#owner.onExpired();
  }
}
