import type { TopicId } from "../../../metadata/image.ts";
import type { Clock } from "../../../ports.ts";
import { ASSIGNORS } from "./assignors.ts";
import type { ConsumerMember, Roster } from "./consumer-member.ts";
import { samePartitions } from "./owned-partitions.ts";
import type { Subscriptions } from "./subscriptions.ts";

/** Interval between checks for added partitions. */
const CHECK_INTERVAL_MS = 1000;

/** Computes a group's target assignment. */
export class Targets {
  readonly #roster: Roster;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #subscriptions: Subscriptions;
  /** Partition counts used for the last assignment; null if it must be recomputed. */
  #partitionCounts: ReadonlyMap<TopicId, number> | null = null;
  #topicsVersion: unknown = null;
  #nextCheckMs = 0;

  constructor(
    roster: Roster,
    ports: { readonly clock: Pick<Clock, "monotonicMs">; readonly subscriptions: Subscriptions },
  ) {
    this.#roster = roster;
    this.#clock = ports.clock;
    this.#subscriptions = ports.subscriptions;
  }

  /** The assignor that most members prefer, or the default if none has a preference. */
  get assignor(): string {
    const votes = new Map([...ASSIGNORS.keys()].map((name) => [name, 0]));
    for (const { metadata } of this.#roster.all()) {
      const before = votes.get(metadata.assignor ?? "");
      if (before !== undefined) votes.set(metadata.assignor!, before + 1);
    }
    return [...votes].reduce((best, vote) => (vote[1] > best[1] ? vote : best))[0];
  }

  /** Invalidates the assignment after a member has joined. */
  membersChanged(): void {
    this.#partitionCounts = null;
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
