import { type AssignorName, DEFAULT_ASSIGNORS } from "../../config/index.ts";
import type { TopicId } from "../../metadata/index.ts";
import type { Clock } from "../../ports.ts";
import { ASSIGNORS } from "./assignors.ts";
import type { ConsumerMember, Roster } from "./consumer-member.ts";
import { samePartitions } from "./owned-partitions.ts";
import type { Subscriptions } from "./subscriptions.ts";

/** Interval between checks for added partitions and changed permissions. */
const CHECK_INTERVAL_MS = 1000;

/** Computes a group's target assignment. */
export class Targets {
  readonly #roster: Roster;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #subscriptions: Subscriptions;
  readonly #assignors: readonly AssignorName[];
  #havePermissionsChanged = false;
  /** Partition counts used for the last assignment; null if it must be recomputed. */
  #partitionCounts: ReadonlyMap<TopicId, number> | null = null;
  #topicsVersion: unknown = null;
  #nextCheckMs = 0;

  constructor(
    roster: Roster,
    ports: { readonly clock: Pick<Clock, "monotonicMs">; readonly subscriptions: Subscriptions },
    assignors: readonly AssignorName[] = DEFAULT_ASSIGNORS,
  ) {
    this.#assignors = assignors;
    this.#roster = roster;
    this.#clock = ports.clock;
    this.#subscriptions = ports.subscriptions;
  }

  /** The configured assignor that most members prefer. A tie goes to the one that is listed first. */
  get assignor(): AssignorName {
    const members = [...this.#roster.all()];
    const votes = this.#assignors.map((name) => members.filter(({ metadata }) => metadata.assignor === name).length);
    return this.#assignors[votes.indexOf(Math.max(...votes))]!;
  }

  /** Invalidates the assignment after a member has joined. */
  membersChanged(): void {
    this.#partitionCounts = null;
  }

  /**
   * Invalidates the assignment at the next check. After a failover, each member's first heartbeat reveals its
   * permissions, and a large group cannot afford one assignment per member.
   */
  permissionsChanged(): void {
    this.#havePermissionsChanged = true;
  }

  /** Whether members or topics have changed since the last assignment. */
  areOutdated(): boolean {
    const known = this.#partitionCounts;
    if (known === null) return true;
    const { version } = this.#subscriptions;
    const nowMs = this.#clock.monotonicMs();
    if (version === this.#topicsVersion && nowMs < this.#nextCheckMs) return false;
    this.#topicsVersion = version;
    this.#nextCheckMs = nowMs + CHECK_INTERVAL_MS;
    if (this.#havePermissionsChanged) return true;
    const counts = this.#subscriptions.partitionCounts(this.#roster.all());
    return counts.size !== known.size || [...counts].some(([topicId, count]) => known.get(topicId) !== count);
  }

  /** Computes new targets. Returns the members whose target changed, or who would not reach it in this epoch. */
  choose(epoch: number): readonly ConsumerMember[] {
    const members = [...this.#roster.all()].map((member) => {
      const { memberId, metadata, target: before } = member;
      return { memberId, instanceId: metadata.instanceId, topics: this.#subscriptions.topicsOf(member), before };
    });
    const partitionCounts = this.#subscriptions.partitionCountsOf(new Set(members.map(({ topics }) => topics)));
    this.#partitionCounts = partitionCounts;
    this.#havePermissionsChanged = false;
    const targets = ASSIGNORS.get(this.assignor)!({ members, partitionCounts });
    return [...this.#roster.all()].filter((member) => {
      const target = targets.get(member.memberId)!;
      const isSame = samePartitions(target, member.target);
      if (!isSame) member.target = target;
      return !isSame || hasStrayed(member, epoch);
    });
  }
}

/** True if the previous coordinator stored a new target but not its epoch, so the member would never receive it. */
function hasStrayed({ assignment, target }: ConsumerMember, epoch: number): boolean {
  if (assignment.state !== "stable" || assignment.memberEpoch !== epoch) return false;
  const assigned = new Map([...assignment.assigned].map(([topicId, owned]) => [topicId, new Set(owned.keys())]));
  return !samePartitions(assigned, target);
}
