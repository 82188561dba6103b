import { errorCodes } from "@chronik/kafka-protocol";
import { invariant } from "../coordinator/index.ts";
import { type GroupMember, ownProtocols } from "./group-member.ts";
import { failedJoin, failedSync, type JoinRequest, type JoinResult, type SyncResult } from "./group-messages.ts";

/**
 * The members and pending members of a classic group, and their outstanding responses.
 *
 * Invariants:
 * - A static member's instance id maps to exactly one member id (KIP-345).
 * - In a non-empty group, the leader is a member.
 * - All members have the group's protocol type and support at least one common protocol.
 * - Each outstanding response is sent exactly once. Responses are queued until {@link deliver} is called with the group
 *   in a consistent state, because a callback may send the next request immediately.
 */
export class Membership {
  #members = new Map<string, GroupMember>();
  readonly #memberIdByInstance = new Map<string, string>();
  /** Issued member ids, with the monotonic deadline for joining (KIP-394). */
  readonly #pendingDeadlines = new Map<string, number>();
  /** How many members support each protocol. */
  readonly #supporters = new Map<string, number>();
  #protocolType: string | null;
  #leaderId: string | null = null;
  #awaitingJoinCount = 0;
  #responses: (() => void)[] = [];

  constructor(protocolType: string | null) {
    this.#protocolType = protocolType;
  }

  get size(): number {
    return this.#members.size;
  }

  get pendingSize(): number {
    return this.#pendingDeadlines.size;
  }

  get awaitingJoinCount(): number {
    return this.#awaitingJoinCount;
  }

  /** Kept after the last member leaves, until a member of another type joins. */
  get protocolType(): string | null {
    return this.#protocolType;
  }

  get leaderId(): string | null {
    return this.#leaderId;
  }

  /** Returns the members in join order. */
  all(): IterableIterator<GroupMember> {
    return this.#members.values();
  }

  has(memberId: string): boolean {
    return this.#members.has(memberId);
  }

  find(memberId: string): GroupMember | undefined {
    return this.#members.get(memberId);
  }

  member(memberId: string): GroupMember {
    const member = this.#members.get(memberId);
    invariant(member !== undefined, `no member ${memberId}`);
    return member;
  }

  memberIdOfInstance(groupInstanceId: string): string | undefined {
    return this.#memberIdByInstance.get(groupInstanceId);
  }

  isPending(memberId: string): boolean {
    return this.#pendingDeadlines.has(memberId);
  }

  /** Whether all members have rejoined and no member id is pending. */
  get haveAllJoined(): boolean {
    return this.#members.size === this.#awaitingJoinCount && this.#pendingDeadlines.size === 0;
  }

  /** The largest rebalance timeout of any member. */
  get rebalanceTimeoutMs(): number {
    let longestMs = 0;
    for (const member of this.#members.values()) longestMs = Math.max(longestMs, member.rebalanceTimeoutMs);
    return longestMs;
  }

  /** Validates a sender. Returns 0, UNKNOWN_MEMBER_ID, or FENCED_INSTANCE_ID for a replaced static member. */
  check(memberId: string, groupInstanceId: string | null): number {
    if (groupInstanceId !== null) {
      const current = this.#memberIdByInstance.get(groupInstanceId);
      if (current === undefined) return errorCodes.UNKNOWN_MEMBER_ID;
      if (current !== memberId) return errorCodes.FENCED_INSTANCE_ID;
    }
    return this.#members.has(memberId) ? errorCodes.NONE : errorCodes.UNKNOWN_MEMBER_ID;
  }

  /** Whether a member with these protocols has one in common with all others. An `empty` group accepts any type. */
  accepts(protocolType: string, protocolNames: readonly string[], empty: boolean): boolean {
    if (empty) return protocolType !== "" && protocolNames.length > 0;
    if (protocolType !== this.#protocolType) return false;
    return protocolNames.some((name) => (this.#supporters.get(name) ?? 0) === this.#members.size);
  }

  /** Returns the common protocol that most members prefer. The older member's preference breaks a tie. */
  electProtocol(): string {
    const votes = new Map<string, number>();
    for (const member of this.#members.values()) {
      const vote = member.protocols.find(({ name }) => this.#supporters.get(name) === this.#members.size);
      invariant(vote !== undefined, "no protocol that all members support");
      votes.set(vote.name, (votes.get(vote.name) ?? 0) + 1);
    }
    let elected: string | null = null;
    for (const [name, count] of votes) if (elected === null || count > votes.get(elected)!) elected = name;
    invariant(elected !== null, "an empty group has no protocol to elect");
    return elected;
  }

  addPending(memberId: string, deadlineMs: number): void {
    invariant(!this.#members.has(memberId), `member ${memberId} has already joined`);
    this.#pendingDeadlines.set(memberId, deadlineMs);
  }

  removePending(memberId: string): boolean {
    return this.#pendingDeadlines.delete(memberId);
  }

  pendingIds(): ReadonlyMap<string, number> {
    return this.#pendingDeadlines;
  }

  add(member: GroupMember): void {
    invariant(!this.#members.has(member.memberId), `member ${member.memberId} is already in the group`);
    if (member.groupInstanceId !== null) {
      invariant(
        !this.#memberIdByInstance.has(member.groupInstanceId),
        `duplicate group instance id ${member.groupInstanceId}`,
      );
      this.#memberIdByInstance.set(member.groupInstanceId, member.memberId);
    }
    if (this.#members.size === 0) this.#protocolType = member.protocolType;
    invariant(member.protocolType === this.#protocolType, "a member's protocol type differs from its group's");
    this.#leaderId ??= member.memberId;
    this.#members.set(member.memberId, member);
    this.#count(member, 1);
    this.#pendingDeadlines.delete(member.memberId);
  }

  /** Applies the protocols and timeouts of a JoinGroup request. */
  update(member: GroupMember, request: JoinRequest): void {
    this.#count(member, -1);
    member.protocols = ownProtocols(request.protocols);
    this.#count(member, 1);
    member.rebalanceTimeoutMs = request.rebalanceTimeoutMs;
    member.sessionTimeoutMs = request.sessionTimeoutMs;
  }

  /** Removes a member. Its pending requests fail with UNKNOWN_MEMBER_ID, which makes a live client rejoin. */
  remove(memberId: string): void {
    const member = this.member(memberId);
    this.completeJoin(member, failedJoin(errorCodes.UNKNOWN_MEMBER_ID, ""));
    this.completeSync(member, failedSync(errorCodes.UNKNOWN_MEMBER_ID));
    this.#members.delete(memberId);
    this.#count(member, -1);
    if (member.groupInstanceId !== null) this.#memberIdByInstance.delete(member.groupInstanceId);
    if (this.#leaderId === memberId) this.#leaderId = this.#members.keys().next().value ?? null;
  }

  /** Gives a restarted static member the position, role and assignment of its predecessor, which is fenced. */
  replaceStatic(groupInstanceId: string, memberId: string): GroupMember {
    SIMULATION: globalThis.chronikSometimes?.("a static member is replaced");
    const old = this.member(this.#memberIdByInstance.get(groupInstanceId) ?? "");
    this.completeJoin(old, failedJoin(errorCodes.FENCED_INSTANCE_ID, old.memberId));
    this.completeSync(old, failedSync(errorCodes.FENCED_INSTANCE_ID));
    const renamed = old.renamed(memberId);
    const members = [...this.#members.values()].map((member) => (member === old ? renamed : member));
    this.#members = new Map(members.map((member) => [member.memberId, member]));
    this.#memberIdByInstance.set(groupInstanceId, memberId);
    if (this.#leaderId === old.memberId) this.#leaderId = memberId;
    return renamed;
  }

  /** If the leader has not rejoined, elects the first member that has. Returns false if none has. */
  electJoinedLeader(): boolean {
    if (this.#leaderId !== null && this.member(this.#leaderId).awaitingJoin !== null) return true;
    for (const member of this.#members.values()) {
      if (member.awaitingJoin === null) continue;
      this.#leaderId = member.memberId;
      return true;
    }
    return false;
  }

  /** Only for restoring a group from its record. */
  setLeader(memberId: string): void {
    invariant(this.#members.has(memberId), `leader ${memberId} is not a member`);
    this.#leaderId = memberId;
  }

  /** Registers a pending JoinGroup. An earlier one from the same member fails with REBALANCE_IN_PROGRESS. */
  awaitJoin(member: GroupMember, respond: (response: JoinResult) => void): void {
    this.completeJoin(member, failedJoin(errorCodes.REBALANCE_IN_PROGRESS, member.memberId));
    member.awaitingJoin = respond;
    this.#awaitingJoinCount++;
  }

  completeJoin(member: GroupMember, response: JoinResult): void {
    const respond = member.awaitingJoin;
    if (respond === null) return;
    member.awaitingJoin = null;
    this.#awaitingJoinCount--;
    this.queueResponse(respond, response);
  }

  awaitSync(member: GroupMember, respond: (response: SyncResult) => void): void {
    this.completeSync(member, failedSync(errorCodes.REBALANCE_IN_PROGRESS));
    member.awaitingSync = respond;
  }

  /** Returns false if the member has no pending SyncGroup. */
  completeSync(member: GroupMember, response: SyncResult): boolean {
    const respond = member.awaitingSync;
    if (respond === null) return false;
    member.awaitingSync = null;
    this.queueResponse(respond, response);
    return true;
  }

  /** Queues a response until {@link deliver} is called. */
  queueResponse<Result>(respond: (response: Result) => void, response: Result): void {
    this.#responses.push(() => respond(response));
  }

  deliver(): void {
    while (this.#responses.length > 0) {
      const responses = this.#responses;
      this.#responses = [];
      for (const send of responses) send();
    }
  }

  #count(member: GroupMember, change: 1 | -1): void {
    for (const { name } of member.protocols) {
      const count = (this.#supporters.get(name) ?? 0) + change;
      if (count === 0) this.#supporters.delete(name);
      else this.#supporters.set(name, count);
    }
  }
}
