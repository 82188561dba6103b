import { errorCodes } from "@chronik/kafka-protocol";
import type { Clock, Logger } from "../../../ports.ts";
import type { GenerationMember, LeaveOutcome, LeavingMember } from "../group-messages.ts";
import { CONSUMER_PROTOCOL_TYPE } from "../subscriptions.ts";
import { type CommitVerdict, commitVerdict, transactionalCommitVerdict } from "./commit-verdict.ts";
import { ConsumerMember, Roster } from "./consumer-member.ts";
import {
  type ConsumerGroupDescription,
  type ConsumerGroupState,
  type HeartbeatAnswer,
  type HeartbeatRequest,
  isFullRequest,
  refusedHeartbeat,
} from "./heartbeat-messages.ts";
import { identify } from "./identify.ts";
import {
  isSameMetadata,
  LEAVES,
  LEFT_FOR_A_WHILE,
  type MemberAssignment,
  type MemberMetadata,
  metadataAfter,
  NOTHING_SAID,
} from "./member.ts";
import { NO_PARTITIONS, type Partitions, topicPartitionsOf } from "./owned-partitions.ts";
import { reconcile } from "./reconcile.ts";
import { type ConsumerGroupRecord, NEW_ASSIGNMENT, type StoredConsumerGroup } from "./stored-consumer-group.ts";
import type { Subscriptions } from "./subscriptions.ts";
import { Targets } from "./targets.ts";
import { type RecordKey, UnstoredRecords } from "./unstored-records.ts";

/** How groups of the consumer protocol are run. */
export interface ConsumerGroupOptions {
  /** `group.consumer.session.timeout.ms`. Kafka: 45,000. */
  readonly sessionTimeoutMs: number;
  /** `group.consumer.heartbeat.interval.ms`. Kafka: 5000. */
  readonly heartbeatIntervalMs: number;
  /** `group.consumer.max.size`. Kafka: 2147483647. */
  readonly sizeMax: number;
}

/** What a group needs of its coordinator. */
export interface ConsumerGroupPorts {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
  readonly subscriptions: Subscriptions;
  newMemberId(): string;
  /** The wall clock, as records have it. */
  stampMs(): number;
  /** Writes records. `done` later, in the order of these calls, with 0 once they are committed, else with an error for clients. */
  persist(records: readonly ConsumerGroupRecord[], done: (error: number) => void): void;
}

const NOT_AVAILABLE = errorCodes.COORDINATOR_NOT_AVAILABLE;
const NO_ERROR = { errorCode: errorCodes.NONE, errorMessage: null };

/**
 * One group of the consumer protocol (KIP-848) as a state machine. The group decides what each member is to own, and its members get there on their own, one
 * heartbeat after the other ({@link reconcile}).
 *
 * Invariants:
 * - No partition has two owners: none is given to a member before its last owner has said that it gave it up, or was removed.
 * - Nobody is told what is not committed to the log. What could not be stored is written again with what changes next.
 */
export class ConsumerGroup {
  readonly groupId: string;
  readonly protocolType = CONSUMER_PROTOCOL_TYPE;
  readonly #options: ConsumerGroupOptions;
  readonly #ports: ConsumerGroupPorts;
  readonly #roster = new Roster();
  readonly #records: UnstoredRecords;
  readonly #targets: Targets;
  #epoch: number;
  #isDead = false;
  #emptySinceMs: number | null = null;
  #wakeMs = Number.POSITIVE_INFINITY;

  /** `stored` is the group as its records have it; its members' sessions start anew. */
  constructor(init: {
    groupId: string;
    stored: StoredConsumerGroup | null;
    options: ConsumerGroupOptions;
    ports: ConsumerGroupPorts;
  }) {
    const { groupId, stored, options, ports } = init;
    this.groupId = groupId;
    this.#options = options;
    this.#ports = ports;
    this.#epoch = Math.max(stored?.epoch ?? 0, stored?.targetEpoch ?? 0);
    this.#targets = new Targets(this.#roster, ports);
    this.#records = new UnstoredRecords(
      (key) => this.#recordOf(key),
      (records, done) => ports.persist(records, done),
    );
    for (const [memberId, { metadata, target, assignment }] of stored?.members ?? []) {
      if (metadata === null) {
        this.#records.touch("assignment", memberId);
        this.#records.touch("target", memberId);
        continue;
      }
      const member = new ConsumerMember(memberId, metadata, assignment);
      member.target = target;
      this.#roster.add(member);
      this.#renew(member);
      if (assignment.state === "revoking") this.#awaitRevocation(member);
    }
  }

  get state(): ConsumerGroupState {
    if (this.#isDead) return "Dead";
    if (this.#roster.size === 0) return "Empty";
    for (const { assignment } of this.#roster.all()) {
      if (assignment.state !== "stable" || assignment.memberEpoch !== this.#epoch) return "Reconciling";
    }
    return "Stable";
  }

  get isIdle(): boolean {
    return !this.#isDead && this.#roster.size === 0;
  }

  /** When {@link tick} has to be called next, by the monotonic clock. There may be nothing to do yet. */
  get wakeMs(): number {
    return this.#wakeMs;
  }

  heartbeat(request: HeartbeatRequest, respond: (answer: HeartbeatAnswer) => void): void {
    const answer = this.#isDead ? refusedHeartbeat(NOT_AVAILABLE) : this.#beat(request);
    if (answer.errorCode !== errorCodes.NONE) return respond(answer);
    this.#records.store((isStored) => respond(isStored ? answer : refusedHeartbeat(NOT_AVAILABLE)));
  }

  /** Whether offsets may be committed by who says that it is in this member epoch. */
  checkCommit(from: GenerationMember & { readonly knowsGroupIdNotFound: boolean }): CommitVerdict {
    return this.#isDead ? NOT_AVAILABLE : commitVerdict(this.#roster, from);
  }

  /** The same for TxnOffsetCommit. */
  checkTransactionalCommit(from: GenerationMember): CommitVerdict {
    return this.#isDead ? NOT_AVAILABLE : transactionalCommitVerdict(this.#roster, from);
  }

  /** Whether a member may ask for the group's offsets: 0, or an error code. */
  checkFetch({ memberId, memberEpoch }: { readonly memberId: string; readonly memberEpoch: number }): number {
    const member = this.#roster.find(memberId);
    if (member === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
    return member.assignment.memberEpoch === memberEpoch ? errorCodes.NONE : errorCodes.STALE_MEMBER_EPOCH;
  }

  /** What the members consume. */
  get subscribedTopics(): ReadonlySet<string> {
    return this.#ports.subscriptions.namesOf(this.#roster.all());
  }

  /** The topics whose offsets do not expire now. */
  get keptTopics(): ReadonlySet<string> {
    return this.subscribedTopics;
  }

  /** Since when it has no members, by the wall clock; null where it has some, or had none when this node began to coordinate it. */
  get emptySinceMs(): number | null {
    return this.isIdle ? this.#emptySinceMs : null;
  }

  /** Whether offsets may be deleted at all: 0, or an error code. */
  checkOffsetDelete(): number {
    return this.#isDead ? errorCodes.GROUP_ID_NOT_FOUND : errorCodes.NONE;
  }

  /** Removes members as an operator's tool asks for it, by their ids or by their instance ids alone. One outcome for each, in their order. */
  leave(leaving: readonly LeavingMember[], respond: (outcomes: LeaveOutcome[]) => void): void {
    const outcomes = leaving.map(({ memberId, groupInstanceId }) => {
      const instance = groupInstanceId === null ? undefined : this.#roster.findInstance(groupInstanceId);
      const member = groupInstanceId === null ? this.#roster.find(memberId) : instance;
      const isAnother = memberId !== "" && member !== undefined && member.memberId !== memberId;
      if (member !== undefined && !isAnother) this.#remove(member);
      const found = member === undefined ? errorCodes.UNKNOWN_MEMBER_ID : errorCodes.NONE;
      return { memberId, groupInstanceId, errorCode: isAnother ? errorCodes.FENCED_INSTANCE_ID : found };
    });
    if (outcomes.some(({ errorCode }) => errorCode === errorCodes.NONE)) this.#retarget();
    this.#records.store((isStored) => {
      respond(isStored ? outcomes : outcomes.map((outcome) => ({ ...outcome, errorCode: NOT_AVAILABLE })));
    });
  }

  describe(): ConsumerGroupDescription {
    return {
      state: this.state,
      epoch: this.#epoch,
      assignor: this.#targets.assignor,
      members: [...this.#roster.all()].map(({ memberId, metadata, assignment, target }) => ({
        memberId,
        memberEpoch: assignment.memberEpoch,
        metadata,
        assignment: topicPartitionsOf(assignment.assigned),
        target: topicPartitionsOf(target),
      })),
    };
  }

  /** Removes the members that were not heard of in time, and those that did not give up in time what they had to. */
  tick(): void {
    const nowMs = this.#ports.clock.monotonicMs();
    const late = [...this.#roster.all()].filter(({ deadlineMs }) => deadlineMs <= nowMs);
    for (const member of late) {
      SIMULATION: globalThis.chronikSometimes?.("a member of the consumer protocol is removed");
      this.#remove(member);
    }
    const isSilent = ({ sessionDeadlineMs }: ConsumerMember) => sessionDeadlineMs <= nowMs;
    this.#tellRemoved("their session timed out", late.filter(isSilent));
    this.#tellRemoved(
      "they did not give up partitions within the rebalance timeout",
      late.filter((member) => !isSilent(member)),
    );
    this.#wakeMs = this.#firstDeadlineMs();
    if (late.length === 0) return;
    this.#retarget();
    this.#records.store(() => {});
  }

  #tellRemoved(why: string, members: readonly ConsumerMember[]): void {
    const memberIds = members.map(({ memberId }) => memberId);
    if (memberIds.length === 0) return;
    this.#ports.logger.info(`group members were removed: ${why}`, { groupId: this.groupId, memberIds });
  }

  /** Nobody could be heard for a while, `lateMs` at least: every wait starts anew. */
  startOver(lateMs: number): void {
    for (const member of this.#roster.all()) {
      this.#renew(member);
      member.revocationDeadlineMs += lateMs;
    }
    this.#wakeMs = this.#firstDeadlineMs();
  }

  /** The end of this object. */
  die(_error: number): void {
    this.#isDead = true;
    this.#wakeMs = Number.POSITIVE_INFINITY;
  }

  #beat(request: HeartbeatRequest): HeartbeatAnswer {
    if (request.memberEpoch < 0) return this.#leave(request);
    const member = this.#memberOf(request);
    if (!(member instanceof ConsumerMember)) return member;
    const { assigned } = member.assignment;
    const isChanged = this.#update(member, request);
    this.#renew(member);
    if (isChanged || this.#targets.areOutdated()) this.#retarget();
    this.#reconcile(member, request.owned);
    const tellsAssignment = isFullRequest(request) || member.assignment.assigned !== assigned;
    return {
      ...NO_ERROR,
      memberId: member.memberId,
      memberEpoch: member.assignment.memberEpoch,
      heartbeatIntervalMs: this.#options.heartbeatIntervalMs,
      assignment: tellsAssignment ? topicPartitionsOf(member.assignment.assigned) : null,
    };
  }

  /** The member that a request comes from, or a refusal. */
  #memberOf(request: HeartbeatRequest): ConsumerMember | HeartbeatAnswer {
    const sender = identify(this.#roster, request);
    if (sender.kind === "refused") return sender.answer;
    if (sender.kind === "member") return sender.member;
    if (sender.kind === "newcomer") {
      const { size } = this.#roster;
      if (size < this.#options.sizeMax)
        return this.#join(request.memberId, metadataAfter(request, NOTHING_SAID), NEW_ASSIGNMENT);
      return refusedHeartbeat(errorCodes.GROUP_MAX_SIZE_REACHED, `the group has ${size} members already`);
    }
    SIMULATION: globalThis.chronikSometimes?.("a static member of the consumer protocol comes back");
    const { predecessor } = sender;
    this.#remove(predecessor);
    const assignment = { ...predecessor.assignment, memberEpoch: 0, previousMemberEpoch: 0 };
    const successor = this.#join(request.memberId, predecessor.metadata, assignment);
    successor.target = predecessor.target;
    this.#records.touch("target", successor.memberId);
    return successor;
  }

  #join(memberId: string, metadata: MemberMetadata, assignment: MemberAssignment): ConsumerMember {
    const member = new ConsumerMember(memberId === "" ? this.#ports.newMemberId() : memberId, metadata, assignment);
    this.#roster.add(member);
    this.#targets.membersChanged();
    this.#records.touch("member", member.memberId);
    this.#records.touch("assignment", member.memberId);
    const { groupId } = this;
    this.#ports.logger.info("group member joined", {
      groupId,
      memberId: member.memberId,
      instanceId: metadata.instanceId,
    });
    return member;
  }

  #leave({ memberId, memberEpoch, instanceId }: HeartbeatRequest): HeartbeatAnswer {
    const member = instanceId === null ? this.#roster.find(memberId) : this.#roster.findInstance(instanceId);
    if (member === undefined) return refusedHeartbeat(errorCodes.UNKNOWN_MEMBER_ID);
    if (member.memberId !== memberId) return refusedHeartbeat(errorCodes.FENCED_INSTANCE_ID);
    const { groupId } = this;
    this.#ports.logger.info("group member left", { groupId, memberId, isForAWhile: memberEpoch === LEFT_FOR_A_WHILE });
    if (memberEpoch === LEAVES) {
      this.#remove(member);
      this.#retarget();
    } else {
      this.#assign(member, { ...member.assignment, memberEpoch, revoking: NO_PARTITIONS });
      member.revocationDeadlineMs = Number.POSITIVE_INFINITY;
    }
    return { ...NO_ERROR, memberId, memberEpoch, heartbeatIntervalMs: 0, assignment: null };
  }

  #remove(member: ConsumerMember): void {
    this.#roster.remove(member);
    if (this.#roster.size === 0) this.#emptySinceMs = this.#ports.stampMs();
    this.#records.touch("assignment", member.memberId);
    this.#records.touch("target", member.memberId);
    this.#records.touch("member", member.memberId);
  }

  /** Takes in what the member says of itself; returns whether that may change who is to own what. */
  #update(member: ConsumerMember, request: HeartbeatRequest): boolean {
    const { metadata } = member;
    const isNewHere = member.maySee === null;
    member.maySee = request.maySee;
    const next = metadataAfter(request, metadata);
    if (isSameMetadata(next, metadata)) return isNewHere && metadata.topicRegex !== null;
    member.metadata = next;
    this.#records.touch("member", member.memberId);
    return true;
  }

  /** Where members are to own something else than before, a new epoch begins. */
  #retarget(): void {
    const changed = this.#targets.choose(this.#epoch);
    for (const { memberId } of changed) this.#records.touch("target", memberId);
    if (changed.length === 0 && this.#epoch > 0) return;
    this.#epoch++;
    this.#records.touch("targetEpoch");
    this.#records.touch("consumerGroup");
    this.#ports.logger.debug("consumer group has a new assignment", { groupId: this.groupId, epoch: this.#epoch });
  }

  #reconcile(member: ConsumerMember, owned: Partitions | null): void {
    const next = reconcile(member.assignment, {
      epoch: this.#epoch,
      partitions: member.target,
      isFree: (topicId, partition) => this.#roster.isFree(topicId, partition),
      owned,
    });
    if (next === member.assignment) return;
    this.#assign(member, next);
    if (next.state === "revoking") this.#awaitRevocation(member);
    else member.revocationDeadlineMs = Number.POSITIVE_INFINITY;
  }

  #assign(member: ConsumerMember, assignment: MemberAssignment): void {
    this.#roster.assign(member, assignment);
    this.#records.touch("assignment", member.memberId);
  }

  #renew(member: ConsumerMember): void {
    member.sessionDeadlineMs = this.#ports.clock.monotonicMs() + this.#options.sessionTimeoutMs;
    this.#wakeMs = Math.min(this.#wakeMs, member.sessionDeadlineMs);
  }

  #awaitRevocation(member: ConsumerMember): void {
    member.revocationDeadlineMs = this.#ports.clock.monotonicMs() + member.metadata.rebalanceTimeoutMs;
    this.#wakeMs = Math.min(this.#wakeMs, member.revocationDeadlineMs);
  }

  #firstDeadlineMs(): number {
    let firstMs = Number.POSITIVE_INFINITY;
    for (const { deadlineMs } of this.#roster.all()) firstMs = Math.min(firstMs, deadlineMs);
    return firstMs;
  }

  #recordOf({ kind, memberId }: RecordKey): ConsumerGroupRecord {
    const { groupId } = this;
    if (kind === "consumerGroup" || kind === "targetEpoch") return { kind, groupId, value: { epoch: this.#epoch } };
    const member = this.#roster.find(memberId);
    if (kind === "member") return { kind, groupId, memberId, value: member?.metadata ?? null };
    if (kind === "target") return { kind, groupId, memberId, value: member?.target ?? null };
    return { kind, groupId, memberId, value: member?.assignment ?? null };
  }
}
