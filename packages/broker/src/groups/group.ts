import { errorCodes } from "@chronik/kafka-protocol";
import { GroupMember } from "./group-member.ts";
import {
  failedJoin,
  failedSync,
  type GenerationMember,
  type GroupDescription,
  type JoinRequest,
  type JoinResult,
  type LeaveOutcome,
  type LeavingMember,
  NO_BYTES,
  type SyncRequest,
  type SyncResult,
} from "./group-messages.ts";
import { type GroupOptions, NEW_MEMBER_JOIN_TIMEOUT_MS, PENDING_MEMBERS_MAX } from "./group-options.ts";
import type { GroupState } from "./group-state.ts";
import type { Membership } from "./membership.ts";
import { type GroupPorts, type GroupSetup, Rebalance } from "./rebalance.ts";
import { CONSUMER_PROTOCOL_TYPE, subscribedTopics } from "./subscriptions.ts";

type Respond<Result> = (response: Result) => void;

/**
 * State machine of one classic protocol group. Requests and timer ticks go in; responses and records come out.
 * {@link Rebalance} holds the state; this class defines what each request does in each state (KIP-62, 134, 345, 389,
 * 394, 814).
 *
 * Each request gets exactly one response, before the call returns or later.
 */
export class Group {
  readonly groupId: string;
  readonly #options: GroupOptions;
  readonly #ports: GroupPorts;
  readonly #rebalance: Rebalance;
  readonly #members: Membership;

  constructor(options: GroupSetup) {
    this.groupId = options.groupId;
    this.#options = options.options;
    this.#ports = options.ports;
    this.#rebalance = new Rebalance(options);
    this.#members = this.#rebalance.members;
  }

  get state(): GroupState {
    return this.#rebalance.state;
  }

  get generationId(): number {
    return this.#rebalance.generationId;
  }

  get protocolName(): string | null {
    return this.#rebalance.protocolName;
  }

  get members(): Iterable<Readonly<GroupMember>> {
    return this.#members.all();
  }

  /** Null for a group that never had members: one that only stores offsets. */
  get protocolType(): string | null {
    return this.#members.protocolType;
  }

  /** Wall-clock time of the last state change; -1 if loaded from an old record version. */
  get stateSinceMs(): number {
    return this.#rebalance.stateSinceMs;
  }

  /** Monotonic time at which {@link tick} must be called next; Infinity for never. */
  get wakeMs(): number {
    return this.#rebalance.wakeMs;
  }

  /** Wall-clock time at which the group became empty; null if it has members or never had any. */
  get emptySinceMs(): number | null {
    return this.isIdle && this.protocolType !== null ? this.stateSinceMs : null;
  }

  /** Whether the group is empty and has no pending members. */
  get isIdle(): boolean {
    return this.state === "Empty" && this.#members.pendingSize === 0;
  }

  join(request: JoinRequest, respond: Respond<JoinResult>): void {
    const { memberId } = request;
    if (this.state === "Dead") this.#rejectJoin(respond, errorCodes.COORDINATOR_NOT_AVAILABLE, memberId);
    else if (!this.#hasCapacityFor(memberId)) this.#rejectBecauseFull(memberId, respond);
    else if (!this.#acceptsProtocols(request)) {
      this.#rejectJoin(respond, errorCodes.INCONSISTENT_GROUP_PROTOCOL, memberId);
    } else if (memberId === "") this.#joinWithoutId(request, respond);
    else if (this.#members.isPending(memberId) && request.groupInstanceId === null) {
      this.#addMember(request, memberId, respond);
    } else this.#rejoin(request, respond);
    this.#members.deliver();
  }

  sync(request: SyncRequest, respond: Respond<SyncResult>): void {
    const error = this.#checkSync(request);
    if (error !== errorCodes.NONE) this.#members.queueResponse(respond, failedSync(error));
    else {
      this.#rebalance.synced(request.memberId);
      if (this.state === "Stable") this.#members.queueResponse(respond, this.#currentAssignment(request.memberId));
      else this.#awaitAssignment(request, respond);
    }
    this.#members.deliver();
  }

  /** Returns 0 or an error code. */
  heartbeat(from: GenerationMember): number {
    if (this.state === "Dead") return errorCodes.COORDINATOR_NOT_AVAILABLE;
    const error = this.#members.check(from.memberId, from.groupInstanceId);
    if (error !== errorCodes.NONE) return error;
    if (!this.#rebalance.isCurrent(from.memberId, from.generationId)) return errorCodes.ILLEGAL_GENERATION;
    this.#rebalance.sessions.renew(this.#members.member(from.memberId));
    return this.state === "PreparingRebalance" ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
  }

  /** Returns one outcome per member, in order. */
  leave(leaving: readonly LeavingMember[]): LeaveOutcome[] {
    const sizeBefore = this.#members.size;
    const outcomes = leaving.map((member) => {
      const { memberId, groupInstanceId } = member;
      return { memberId, groupInstanceId, errorCode: this.#removeLeaving(member) };
    });
    // A pending member that leaves may unblock a rebalance, but it owned nothing, so it does not start one.
    if (this.#members.size < sizeBefore) this.#rebalance.beginOrComplete("members have left");
    else this.#rebalance.completeIfAllJoined();
    this.#members.deliver();
    return outcomes;
  }

  /** Validates an OffsetCommit and returns 0 or an error code. Non-members use generation -1. */
  checkCommit(from: GenerationMember): number {
    if (this.state === "Dead") return errorCodes.COORDINATOR_NOT_AVAILABLE;
    if (from.generationId < 0 && this.state === "Empty") return errorCodes.NONE;
    const named = from.generationId >= 0 || from.memberId !== "" || from.groupInstanceId !== null;
    // While a group has members, only they may commit.
    if (!named) return this.state === "Empty" ? errorCodes.NONE : errorCodes.UNKNOWN_MEMBER_ID;
    const error = this.#members.check(from.memberId, from.groupInstanceId);
    if (error !== errorCodes.NONE) return error;
    if (!this.#rebalance.isCurrent(from.memberId, from.generationId)) return errorCodes.ILLEGAL_GENERATION;
    // The member knows the new generation but not its assignment, so these offsets are from the previous one.
    if (this.state === "CompletingRebalance") return errorCodes.REBALANCE_IN_PROGRESS;
    this.#rebalance.sessions.renew(this.#members.member(from.memberId));
    return errorCodes.NONE;
  }

  /**
   * Validates a TxnOffsetCommit and returns 0 or an error code. A request without a member, as before version 3, is
   * always accepted. As in Kafka, it is accepted during a rebalance and does not renew the session.
   */
  checkTransactionalCommit(from: GenerationMember): number {
    if (this.state === "Dead") return errorCodes.COORDINATOR_NOT_AVAILABLE;
    if (from.generationId < 0 && this.state === "Empty") return errorCodes.NONE;
    const named = from.generationId >= 0 || from.memberId !== "" || from.groupInstanceId !== null;
    if (!named) return errorCodes.NONE;
    const error = this.#members.check(from.memberId, from.groupInstanceId);
    if (error !== errorCodes.NONE) return error;
    return this.#rebalance.isCurrent(from.memberId, from.generationId)
      ? errorCodes.NONE
      : errorCodes.ILLEGAL_GENERATION;
  }

  /**
   * Returns 0 if offsets may be deleted, otherwise an error code. Subscriptions are known only for the consumer
   * protocol type.
   */
  checkOffsetDelete(): number {
    if (this.state === "Dead") return errorCodes.GROUP_ID_NOT_FOUND;
    const known = this.state === "Empty" || this.protocolType === CONSUMER_PROTOCOL_TYPE;
    return known ? errorCodes.NONE : errorCodes.NON_EMPTY_GROUP;
  }

  /** The members' subscribed topics; undefined if a subscription cannot be parsed. */
  get subscribedTopics(): ReadonlySet<string> | undefined {
    return subscribedTopics(this.#members.all());
  }

  /**
   * Topics whose offsets currently do not expire. Undefined means all: the subscription is unknown or about to change.
   */
  get keptTopics(): ReadonlySet<string> | undefined {
    const isKnown = this.isIdle || (this.state === "Stable" && this.protocolType === CONSUMER_PROTOCOL_TYPE);
    return isKnown ? this.subscribedTopics : undefined;
  }

  describe(): GroupDescription {
    const stable = this.state === "Stable";
    const protocolName = stable ? (this.#rebalance.protocolName ?? "") : "";
    return {
      state: this.state,
      generationId: this.generationId,
      protocolType: this.protocolType ?? "",
      protocolName,
      members: [...this.#members.all()].map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.groupInstanceId,
        clientId: member.clientId,
        clientHost: member.clientHost,
        metadata: stable ? member.metadata(protocolName) : NO_BYTES,
        assignment: member.assignment,
      })),
    };
  }

  /** Processes expired deadlines. */
  tick(): void {
    this.#rebalance.tick();
    this.#members.deliver();
  }

  /** Extends all deadlines after the coordinator stalled for at least `lateMs` and could not receive heartbeats. */
  startOver(lateMs: number): void {
    this.#rebalance.startOver(lateMs);
  }

  /** Marks the group as dead and fails pending requests with `error`. */
  die(error: number): void {
    this.#rebalance.die(error);
    this.#members.deliver();
  }

  /**
   * During a rebalance only rejoined members count, so the last to rejoin are rejected if `group.max.size` was lowered
   * (KIP-389).
   */
  #hasCapacityFor(memberId: string): boolean {
    const { groupSizeMax } = this.#options;
    const member = this.#members.find(memberId);
    if (this.state === "Empty") return true;
    if (this.state === "PreparingRebalance") {
      return (member !== undefined && member.awaitingJoin !== null) || this.#members.awaitingJoinCount < groupSizeMax;
    }
    return member !== undefined || this.#members.size < groupSizeMax;
  }

  #rejectBecauseFull(memberId: string, respond: Respond<JoinResult>): void {
    this.#members.removePending(memberId);
    if (this.#members.has(memberId)) this.#members.remove(memberId);
    this.#rejectJoin(respond, errorCodes.GROUP_MAX_SIZE_REACHED, "");
    this.#rebalance.completeIfAllJoined();
  }

  #acceptsProtocols({ protocolType, protocols }: JoinRequest): boolean {
    const names = protocols.map(({ name }) => name);
    return this.#members.accepts(protocolType, names, this.state === "Empty");
  }

  #joinWithoutId(request: JoinRequest, respond: Respond<JoinResult>): void {
    const { groupInstanceId, sessionTimeoutMs } = request;
    const memberId = this.#ports.newMemberId(groupInstanceId ?? request.clientId);
    if (groupInstanceId !== null && this.#members.memberIdOfInstance(groupInstanceId) !== undefined) {
      this.#replaceStatic(request, { groupInstanceId, memberId }, respond);
    } else if (groupInstanceId !== null || !request.knowsMemberIdRequired) {
      this.#addMember(request, memberId, respond);
    } else if (this.#members.pendingSize >= PENDING_MEMBERS_MAX) {
      this.#rejectJoin(respond, errorCodes.GROUP_MAX_SIZE_REACHED, "");
    } else {
      this.#rebalance.sessions.reserve(memberId, sessionTimeoutMs);
      this.#rejectJoin(respond, errorCodes.MEMBER_ID_REQUIRED, memberId);
    }
  }

  #addMember(request: JoinRequest, memberId: string, respond: Respond<JoinResult>): void {
    const member = GroupMember.joining(request, memberId);
    member.isNew = true;
    this.#rebalance.memberAdded();
    this.#members.add(member);
    this.#members.awaitJoin(member, respond);
    this.#rebalance.sessions.renew(member, NEW_MEMBER_JOIN_TIMEOUT_MS);
    this.#rebalance.beginOrComplete(because("a member joins", request));
  }

  #rejoin(request: JoinRequest, respond: Respond<JoinResult>): void {
    const error = this.#members.check(request.memberId, request.groupInstanceId);
    if (error !== errorCodes.NONE) return this.#rejectJoin(respond, error, request.memberId);
    const member = this.#members.member(request.memberId);
    this.#rebalance.sessions.renew(member);
    const changed = !member.hasSameProtocols(request.protocols);
    // A leader that rejoins a stable group wants a new assignment; any other member only missed the last response.
    const leaderAgain = this.state === "Stable" && this.#members.leaderId === member.memberId;
    if (this.state !== "PreparingRebalance" && !changed && !leaderAgain) {
      return this.#members.queueResponse(respond, this.#currentGeneration(member.memberId));
    }
    this.#members.update(member, request);
    this.#members.awaitJoin(member, respond);
    this.#rebalance.beginOrComplete(because(leaderAgain ? "the leader rejoins" : "a member rejoins", request));
  }

  /** Replaces a restarted static member (KIP-345). If nothing else changes, there is no rebalance. */
  #replaceStatic(
    request: JoinRequest,
    { groupInstanceId, memberId }: { groupInstanceId: string; memberId: string },
    respond: Respond<JoinResult>,
  ): void {
    const oldMemberId = this.#members.memberIdOfInstance(groupInstanceId)!;
    const leaderBefore = this.#members.leaderId;
    const member = this.#members.replaceStatic(groupInstanceId, memberId);
    this.#rebalance.renamed(oldMemberId, memberId);
    this.#members.update(member, request);
    this.#members.awaitJoin(member, respond);
    this.#rebalance.sessions.renew(member);
    if (this.state === "PreparingRebalance") this.#rebalance.completeIfAllJoined();
    else if (this.state === "CompletingRebalance") {
      // The leader may be assigning to the old id at this moment.
      this.#rebalance.begin(because("a static member has restarted", request));
    } else if (this.#members.electProtocol() !== this.#rebalance.protocolName) {
      this.#rebalance.begin(because("a static member has restarted with other protocols", request));
    } else this.#storeReplacement(member, { request, leaderBefore });
  }

  /** Responds only after the new id is committed: a coordinator that knew only the old id would fence the member. */
  #storeReplacement(member: GroupMember, context: { request: JoinRequest; leaderBefore: string | null }): void {
    const { generationId } = this;
    this.#ports.persist(this.#rebalance.metadata(), (error) => {
      const superseded = this.state !== "Stable" || this.generationId !== generationId;
      if (superseded || this.#members.find(member.memberId) !== member) return;
      this.#rebalance.sessions.renew(member);
      if (error === errorCodes.NONE) {
        this.#members.completeJoin(member, this.#takeOver(member, context));
      } else {
        this.#members.completeJoin(member, failedJoin(error, ""));
        // The stored and live states now differ. The next generation's record reconciles them.
        this.#rebalance.begin("a static member's new id could not be stored");
      }
      this.#members.deliver();
    });
  }

  #takeOver(
    member: GroupMember,
    { request, leaderBefore }: { request: JoinRequest; leaderBefore: string | null },
  ): JoinResult {
    const current = this.#currentGeneration(member.memberId);
    if (member.memberId !== this.#members.leaderId) return current;
    // KIP-814: tell the leader to skip the assignment. An older client gets the previous leader's id instead, so that
    // it acts as a follower.
    if (!request.knowsSkipAssignment) return { ...current, leader: leaderBefore ?? "", members: [] };
    return { ...current, skipAssignment: true };
  }

  #currentGeneration(memberId: string): JoinResult {
    const { leaderId } = this.#members;
    return {
      errorCode: errorCodes.NONE,
      memberId,
      generationId: this.generationId,
      protocolType: this.protocolType,
      protocolName: this.#rebalance.protocolName,
      leader: leaderId ?? "",
      skipAssignment: false,
      members: memberId === leaderId ? this.#rebalance.joinedMembers() : [],
    };
  }

  #checkSync(request: SyncRequest): number {
    if (this.state === "Dead") return errorCodes.COORDINATOR_NOT_AVAILABLE;
    const error = this.#members.check(request.memberId, request.groupInstanceId);
    if (error !== errorCodes.NONE) return error;
    // The member joined before the downgrade, with an epoch and a protocol of its own.
    if (this.#rebalance.isDowngrading) return errorCodes.REBALANCE_IN_PROGRESS;
    if (request.generationId !== this.generationId) return errorCodes.ILLEGAL_GENERATION;
    const consistent =
      (request.protocolType === null || request.protocolType === this.protocolType) &&
      (request.protocolName === null || request.protocolName === this.#rebalance.protocolName);
    if (!consistent) return errorCodes.INCONSISTENT_GROUP_PROTOCOL;
    return this.state === "PreparingRebalance" ? errorCodes.REBALANCE_IN_PROGRESS : errorCodes.NONE;
  }

  #awaitAssignment(request: SyncRequest, respond: Respond<SyncResult>): void {
    this.#members.awaitSync(this.#members.member(request.memberId), respond);
    if (request.memberId !== this.#members.leaderId) return;
    const assignments = request.assignments.map(({ memberId, assignment }) => [memberId, assignment.slice()] as const);
    this.#rebalance.assign(new Map(assignments));
  }

  #currentAssignment(memberId: string): SyncResult {
    return {
      errorCode: errorCodes.NONE,
      protocolType: this.protocolType,
      protocolName: this.#rebalance.protocolName,
      assignment: this.#members.member(memberId).assignment,
    };
  }

  #removeLeaving({ memberId, groupInstanceId }: LeavingMember): number {
    if (this.state === "Dead") return errorCodes.COORDINATOR_NOT_AVAILABLE;
    if (memberId === "") {
      // An admin client removes a static member by instance id only.
      const staticId = groupInstanceId === null ? undefined : this.#members.memberIdOfInstance(groupInstanceId);
      if (staticId === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
      this.#members.remove(staticId);
      return errorCodes.NONE;
    }
    if (this.#members.removePending(memberId)) return errorCodes.NONE;
    const error = this.#members.check(memberId, groupInstanceId);
    if (error === errorCodes.NONE) this.#members.remove(memberId);
    return error;
  }

  #rejectJoin(respond: Respond<JoinResult>, error: number, memberId: string): void {
    this.#members.queueResponse(respond, failedJoin(error, memberId));
  }
}

function because(what: string, request: JoinRequest): string {
  return request.reason === null ? what : `${what}: ${request.reason}`;
}
