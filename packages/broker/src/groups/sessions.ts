import type { Clock } from "../ports.ts";
import type { GroupMember } from "./group-member.ts";
import type { Membership } from "./membership.ts";

/**
 * Tracks the session deadlines of members and pending member ids.
 *
 * Invariant: `wakeMs` is never later than the earliest deadline. A heartbeat only moves a deadline later and does not
 * touch the group's single timer, which may therefore fire early.
 */
export class Sessions {
  readonly #members: Membership;
  readonly #clock: Pick<Clock, "monotonicMs">;
  #wakeMs = Number.POSITIVE_INFINITY;

  constructor(members: Membership, clock: Pick<Clock, "monotonicMs">) {
    this.#members = members;
    this.#clock = clock;
  }

  /** Monotonic time at which {@link expire} must be called next. May be earlier than necessary. */
  get wakeMs(): number {
    return this.#wakeMs;
  }

  /** Restarts a session after a request from the member or a response to it. */
  renew(member: GroupMember, timeoutMs: number = member.sessionTimeoutMs): void {
    member.sessionDeadlineMs = this.#clock.monotonicMs() + timeoutMs;
    this.#wakeMs = Math.min(this.#wakeMs, member.sessionDeadlineMs);
  }

  /** Registers a pending member id that is valid for one session timeout. */
  reserve(memberId: string, sessionTimeoutMs: number): void {
    const deadlineMs = this.#clock.monotonicMs() + sessionTimeoutMs;
    this.#members.addPending(memberId, deadlineMs);
    this.#wakeMs = Math.min(this.#wakeMs, deadlineMs);
  }

  /** Removes expired pending ids and members, and returns the ids of the removed members. */
  expire(): string[] {
    const nowMs = this.#clock.monotonicMs();
    for (const [memberId, deadlineMs] of this.#members.pendingIds()) {
      if (deadlineMs <= nowMs) this.#members.removePending(memberId);
    }
    const expired: string[] = [];
    for (const member of this.#members.all()) {
      if (member.sessionDeadlineMs > nowMs) continue;
      // The member is waiting for the coordinator. Its session restarts with the response.
      if (member.isAwaitingResponse) member.sessionDeadlineMs = Number.POSITIVE_INFINITY;
      else {
        SIMULATION: globalThis.chronikSometimes?.("a member's session expires");
        expired.push(member.memberId);
      }
    }
    for (const memberId of expired) this.#members.remove(memberId);
    this.#wakeMs = this.#firstDeadlineMs();
    return expired;
  }

  /** Extends all deadlines after the coordinator stalled for at least `lateMs`. */
  startOver(lateMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    for (const member of this.#members.all()) {
      // At least a full session timeout; a new member has more.
      member.sessionDeadlineMs = Math.max(member.sessionDeadlineMs + lateMs, nowMs + member.sessionTimeoutMs);
    }
    for (const [id, deadlineMs] of this.#members.pendingIds()) this.#members.addPending(id, deadlineMs + lateMs);
    this.#wakeMs = this.#firstDeadlineMs();
  }

  #firstDeadlineMs(): number {
    let firstMs = Number.POSITIVE_INFINITY;
    for (const member of this.#members.all()) firstMs = Math.min(firstMs, member.sessionDeadlineMs);
    for (const deadlineMs of this.#members.pendingIds().values()) firstMs = Math.min(firstMs, deadlineMs);
    return firstMs;
  }
}
