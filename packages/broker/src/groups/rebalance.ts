import { errorCodes } from "@chronik/kafka-protocol";
import { invariant } from "../coordinator/index.ts";
import type { Clock, Logger } from "../ports.ts";
import { GroupMember } from "./group-member.ts";
import { failedJoin, failedSync, type GroupProtocol, type JoinedMember, NO_BYTES } from "./group-messages.ts";
import type { GroupMetadata, StoredMember } from "./group-metadata.ts";
import type { GroupOptions } from "./group-options.ts";
import { type GroupState, mayBecome } from "./group-state.ts";
import { Membership } from "./membership.ts";
import { Sessions } from "./sessions.ts";

/** Services that the coordinator provides to a group. */
export interface GroupPorts {
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
  /** Returns a new member id: the prefix, a hyphen and a unique suffix. */
  newMemberId(prefix: string): string;
  /** Returns the wall-clock time used in records. */
  stampMs(): number;
  /**
   * Writes the group's record. Calls `done` asynchronously, in call order, with 0 after the commit or with a
   * client-facing error code.
   */
  persist(metadata: GroupMetadata, done: (error: number) => void): void;
}

/** State of a member before its group was downgraded from the consumer protocol. */
export interface FormerMember {
  readonly epoch: number;
  readonly protocols: readonly GroupProtocol[];
}

export interface GroupSetup {
  readonly groupId: string;
  /** The group's last record. Sessions of its members restart. */
  readonly stored: GroupMetadata | null;
  /** By member id, if the group has just been downgraded. */
  readonly formerMembers?: ReadonlyMap<string, FormerMember>;
  readonly options: GroupOptions;
  readonly ports: GroupPorts;
}

/** The period in which an empty group collects members before its first rebalance (KIP-134). */
interface InitialDelay {
  /** Time until the next check. */
  readonly delayMs: number;
  /** Maximum further extension. */
  readonly remainingMs: number;
  memberAdded: boolean;
}

/**
 * Drives a classic group from one generation to the next. See {@link GroupState} for the transitions.
 *
 * Invariants:
 * - The generation increases by one at the end of PreparingRebalance, and at no other time.
 * - A generation has at most one assignment. It is written at most once and sent to members only after it is committed.
 * - A deadline is Infinity when nothing is awaited.
 * - No decision depends on the wall clock.
 */
export class Rebalance {
  readonly groupId: string;
  readonly members: Membership;
  readonly sessions: Sessions;
  readonly #options: GroupOptions;
  readonly #ports: GroupPorts;
  #state: GroupState;
  #stateSinceMs: number;
  #generationId: number;
  #protocolName: string | null;
  #initialDelay: InitialDelay | null = null;
  #joinDeadlineMs = Number.POSITIVE_INFINITY;
  readonly #syncPending = new Set<string>();
  #syncDeadlineMs = Number.POSITIVE_INFINITY;
  /** The last generation whose assignment was submitted to the log. */
  #assignedGeneration = -1;
  /** Not null during the rebalance that follows a downgrade. */
  #formerMembers: ReadonlyMap<string, FormerMember> | null = null;

  constructor(options: GroupSetup) {
    const { stored } = options;
    this.groupId = options.groupId;
    this.#options = options.options;
    this.#ports = options.ports;
    this.members = new Membership(stored?.protocolType ?? null);
    this.sessions = new Sessions(this.members, options.ports.clock);
    this.#generationId = stored?.generationId ?? 0;
    this.#protocolName = stored?.protocolName ?? null;
    this.#stateSinceMs = stored?.stateSinceMs ?? options.ports.stampMs();
    this.#state = stored === null || stored.members.length === 0 ? "Empty" : "Stable";
    if (stored !== null && this.#state === "Stable") this.#load(stored, options.formerMembers ?? new Map());
  }

  get state(): GroupState {
    return this.#state;
  }

  get generationId(): number {
    return this.#generationId;
  }

  get protocolName(): string | null {
    return this.#protocolName;
  }

  /** Wall-clock time of the last state change; -1 if loaded from an old record version. */
  get stateSinceMs(): number {
    return this.#stateSinceMs;
  }

  /** Monotonic time at which {@link tick} must be called next. May be earlier than necessary. */
  get wakeMs(): number {
    return Math.min(this.#joinDeadlineMs, this.#syncDeadlineMs, this.sessions.wakeMs);
  }

  /** Whether the group was downgraded and has not had a generation of its own yet. */
  get isDowngrading(): boolean {
    return this.#formerMembers !== null;
  }

  /** Whether the member is in this generation. After a downgrade, it keeps its member epoch until the next one. */
  isCurrent(memberId: string, generationId: number): boolean {
    return generationId === (this.#formerMembers?.get(memberId)?.epoch ?? this.#generationId);
  }

  /** Starts a rebalance. If one is already collecting members, completes its join phase if all have joined. */
  beginOrComplete(reason: string): void {
    if (mayBecome(this.#state, "PreparingRebalance")) this.begin(reason);
    else this.completeIfAllJoined();
  }

  begin(reason: string): void {
    SIMULATION: globalThis.chronikSometimes?.("a group rebalances");
    if (this.#state === "CompletingRebalance") this.#withdrawAssignment(errorCodes.REBALANCE_IN_PROGRESS);
    this.#endSyncPhase();
    const first = this.#state === "Empty";
    this.#become("PreparingRebalance");
    this.#ports.logger.info("group rebalances", { groupId: this.groupId, generationId: this.#generationId, reason });
    if (first) this.#delayInitially();
    else if (this.members.haveAllJoined) this.#completeJoin();
    else this.#joinDeadlineMs = this.#now() + this.members.rebalanceTimeoutMs;
  }

  /** The first rebalance always waits for the initial delay, because more members may join. */
  completeIfAllJoined(): void {
    if (this.#state !== "PreparingRebalance" || this.#initialDelay !== null) return;
    if (this.members.haveAllJoined) this.#completeJoin();
  }

  /** A member that joins during the initial delay extends it. */
  memberAdded(): void {
    if (this.#initialDelay !== null) this.#initialDelay.memberAdded = true;
  }

  /** Records that the member has sent its SyncGroup. */
  synced(memberId: string): void {
    this.#syncPending.delete(memberId);
    if (this.#syncPending.size === 0) this.#syncDeadlineMs = Number.POSITIVE_INFINITY;
  }

  /** Records the new member id of a static member. */
  renamed(oldMemberId: string, memberId: string): void {
    if (this.#syncPending.delete(oldMemberId)) this.#syncPending.add(memberId);
  }

  /**
   * Stores the leader's assignment for this generation. A retry is ignored: the first write may still commit, and a
   * generation must not have two assignments.
   */
  assign(assignments: ReadonlyMap<string, Uint8Array>): void {
    invariant(this.#state === "CompletingRebalance", `an assignment in ${this.#state}`);
    const generationId = this.#generationId;
    if (this.#assignedGeneration === generationId) return;
    this.#assignedGeneration = generationId;
    this.#ports.persist(this.metadata(assignments), (error) => {
      // A later rebalance has superseded this assignment, and no member has seen it.
      if (this.#state !== "CompletingRebalance" || this.#generationId !== generationId) return;
      if (error === errorCodes.NONE) this.#stabilize(assignments);
      else {
        this.#withdrawAssignment(error);
        this.begin("the assignment could not be stored");
      }
      this.members.deliver();
    });
  }

  /** Processes expired deadlines. */
  tick(): void {
    const nowMs = this.#now();
    if (this.sessions.wakeMs <= nowMs) this.#expireSessions();
    if (this.#joinDeadlineMs <= nowMs) this.#joinTimeout();
    if (this.#syncDeadlineMs <= nowMs) this.#syncTimeout();
  }

  /** Restarts all deadlines after the coordinator stalled for at least `lateMs` and could not receive heartbeats. */
  startOver(lateMs: number): void {
    const { rebalanceTimeoutMs } = this.members;
    const joinMs = this.#initialDelay?.delayMs ?? rebalanceTimeoutMs;
    if (this.#joinDeadlineMs !== Number.POSITIVE_INFINITY) this.#joinDeadlineMs = this.#now() + joinMs;
    if (this.#syncDeadlineMs !== Number.POSITIVE_INFINITY) this.#syncDeadlineMs = this.#now() + rebalanceTimeoutMs;
    this.sessions.startOver(lateMs);
  }

  /** Marks this object as dead and fails pending requests with `error`. The stored group may live on. */
  die(error: number): void {
    if (this.#state === "Dead") return;
    this.#become("Dead");
    this.#initialDelay = null;
    this.#joinDeadlineMs = Number.POSITIVE_INFINITY;
    this.#endSyncPhase();
    for (const member of this.members.all()) {
      this.members.completeJoin(member, failedJoin(error, member.memberId));
      this.members.completeSync(member, failedSync(error));
    }
  }

  /** Builds the group's record, with the given assignments or else the members' current ones. */
  metadata(assignments?: ReadonlyMap<string, Uint8Array>): GroupMetadata {
    return {
      generationId: this.#generationId,
      protocolType: this.members.protocolType,
      protocolName: this.#protocolName,
      leaderId: this.members.leaderId,
      stateSinceMs: this.#stateSinceMs,
      members: [...this.members.all()].map(
        (member): StoredMember => ({
          memberId: member.memberId,
          groupInstanceId: member.groupInstanceId,
          clientId: member.clientId,
          clientHost: member.clientHost,
          rebalanceTimeoutMs: member.rebalanceTimeoutMs,
          sessionTimeoutMs: member.sessionTimeoutMs,
          subscription: member.metadata(this.#protocolName),
          assignment: assignments === undefined ? member.assignment : (assignments.get(member.memberId) ?? NO_BYTES),
        }),
      ),
    };
  }

  /** Returns the members and their metadata, from which the leader computes the assignment. */
  joinedMembers(): JoinedMember[] {
    return [...this.members.all()].map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      metadata: member.metadata(this.#protocolName),
    }));
  }

  #load(stored: GroupMetadata, formerMembers: ReadonlyMap<string, FormerMember>): void {
    invariant(stored.protocolName !== null, `group ${this.groupId} is stored with members but without a protocol`);
    const protocol = { type: stored.protocolType ?? "", name: stored.protocolName };
    for (const each of stored.members) {
      const member = GroupMember.stored(each, protocol);
      member.protocols = formerMembers.get(member.memberId)?.protocols ?? member.protocols;
      this.members.add(member);
    }
    if (stored.leaderId !== null) this.members.setLeader(stored.leaderId);
    for (const member of this.members.all()) this.sessions.renew(member);
    if (stored.leaderId === null) {
      this.#formerMembers = formerMembers;
      this.begin("the group has returned to the classic protocol");
    } else if (this.members.size > this.#options.groupSizeMax) {
      this.begin("the group has more than group.max.size members");
    }
  }

  #delayInitially(): void {
    const delayMs = this.#options.initialRebalanceDelayMs;
    const remainingMs = Math.max(this.members.rebalanceTimeoutMs - delayMs, 0);
    this.#initialDelay = { delayMs, remainingMs, memberAdded: false };
    this.#joinDeadlineMs = this.#now() + delayMs;
  }

  #joinTimeout(): void {
    const initial = this.#initialDelay;
    if (initial === null || !initial.memberAdded || initial.remainingMs === 0) return this.#completeJoin();
    const delayMs = Math.min(this.#options.initialRebalanceDelayMs, initial.remainingMs);
    const remainingMs = Math.max(initial.remainingMs - initial.delayMs, 0);
    this.#initialDelay = { delayMs, remainingMs, memberAdded: false };
    this.#joinDeadlineMs = this.#now() + delayMs;
  }

  /**
   * Ends PreparingRebalance. Dynamic members that did not rejoin are removed; static ones stay until their session
   * expires.
   */
  #completeJoin(): void {
    this.#initialDelay = null;
    this.#joinDeadlineMs = Number.POSITIVE_INFINITY;
    const absent = [...this.members.all()].filter((member) => member.awaitingJoin === null && !member.isStatic);
    for (const member of absent) this.members.remove(member.memberId);
    if (absent.length > 0) {
      const memberIds = absent.map((member) => member.memberId);
      this.#ports.logger.info("group members were removed: they did not rejoin within the rebalance timeout", {
        groupId: this.groupId,
        memberIds,
      });
    }
    if (this.members.size > 0 && !this.members.electJoinedLeader()) {
      this.#joinDeadlineMs = this.#now() + this.members.rebalanceTimeoutMs;
      return;
    }
    this.#generationId++;
    this.#formerMembers = null;
    if (this.members.size === 0) this.#becomeEmpty();
    else this.#announceGeneration();
  }

  #becomeEmpty(): void {
    this.#protocolName = null;
    this.#become("Empty");
    this.#ports.logger.info("group is empty", { groupId: this.groupId, generationId: this.#generationId });
    this.#ports.persist(this.metadata(), (error) => {
      if (error === errorCodes.NONE) return;
      // Harmless: a failover would restore the last stored generation, whose members soon time out.
      this.#ports.logger.warn("an empty group could not be stored", { groupId: this.groupId, error });
    });
  }

  #announceGeneration(): void {
    this.#protocolName = this.members.electProtocol();
    this.#become("CompletingRebalance");
    const { leaderId } = this.members;
    const joined = this.joinedMembers();
    for (const member of this.members.all()) {
      this.members.completeJoin(member, {
        errorCode: errorCodes.NONE,
        memberId: member.memberId,
        generationId: this.#generationId,
        protocolType: this.members.protocolType,
        protocolName: this.#protocolName,
        leader: leaderId ?? "",
        skipAssignment: false,
        members: member.memberId === leaderId ? joined : [],
      });
      member.isNew = false;
      this.sessions.renew(member);
      this.#syncPending.add(member.memberId);
    }
    this.#syncDeadlineMs = this.#now() + this.members.rebalanceTimeoutMs;
  }

  #stabilize(assignments: ReadonlyMap<string, Uint8Array>): void {
    this.#become("Stable");
    for (const member of this.members.all()) {
      member.assignment = assignments.get(member.memberId) ?? NO_BYTES;
      const wasWaiting = this.members.completeSync(member, {
        errorCode: errorCodes.NONE,
        protocolType: this.members.protocolType,
        protocolName: this.#protocolName,
        assignment: member.assignment,
      });
      // The session was suspended while the member waited.
      if (wasWaiting) this.sessions.renew(member);
    }
    const { groupId } = this;
    this.#ports.logger.info("group is stable", {
      groupId,
      generationId: this.#generationId,
      memberCount: this.members.size,
    });
  }

  /** Discards this generation's assignment and fails pending SyncGroup requests. */
  #withdrawAssignment(error: number): void {
    for (const member of this.members.all()) {
      member.assignment = NO_BYTES;
      if (this.members.completeSync(member, failedSync(error))) this.sessions.renew(member);
    }
  }

  #expireSessions(): void {
    const memberIds = this.sessions.expire();
    if (memberIds.length === 0) return this.completeIfAllJoined();
    this.#ports.logger.info("group members were removed: their session timed out", {
      groupId: this.groupId,
      memberIds,
    });
    this.beginOrComplete("member sessions timed out");
  }

  #syncTimeout(): void {
    const memberIds = [...this.#syncPending];
    for (const memberId of memberIds) this.members.remove(memberId);
    this.#ports.logger.info("group members were removed: they sent no SyncGroup request within the rebalance timeout", {
      groupId: this.groupId,
      memberIds,
    });
    this.begin("members sent no SyncGroup request in time");
  }

  #endSyncPhase(): void {
    this.#syncPending.clear();
    this.#syncDeadlineMs = Number.POSITIVE_INFINITY;
  }

  #become(state: GroupState): void {
    invariant(mayBecome(this.#state, state), `group ${this.groupId} cannot go from ${this.#state} to ${state}`);
    this.#state = state;
    this.#stateSinceMs = this.#ports.stampMs();
  }

  #now(): number {
    return this.#ports.clock.monotonicMs();
  }
}
