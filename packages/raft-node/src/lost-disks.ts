import { compareIds, type Member, type NodeId } from "./members.ts";
import { ELECTION_TIMEOUT_TICKS } from "./timing.ts";

/** How long an introduction counts. A node without a leader repeats them much more often. */
const VALID_TICKS = 3 * ELECTION_TIMEOUT_TICKS;

/** The part of a node's introduction that shows whether it has its data. */
interface Sighting {
  readonly id: NodeId;
  readonly storage: number;
  readonly hasLog: boolean;
  readonly membersIndex: number;
}

/** Notices that so many voters run with empty directories that the others can never elect a leader. */
export class LostDisks {
  /** The nodes that have introduced themselves without a log. */
  readonly #empty = new Map<NodeId, { readonly storage: number; readonly atTick: number }>();
  #latestMembersIndex = 0;
  #ticks = 0;

  tick(): void {
    this.#ticks++;
    for (const [id, { atTick }] of this.#empty) if (this.#ticks - atTick > VALID_TICKS) this.#empty.delete(id);
  }

  observe({ id, storage, hasLog, membersIndex }: Sighting, isSameGroup: boolean): void {
    if (hasLog) this.#empty.delete(id);
    else this.#empty.set(id, { storage, atTick: this.#ticks });
    if (isSameGroup) this.#latestMembersIndex = Math.max(this.#latestMembersIndex, membersIndex);
  }

  isEmpty(id: NodeId): boolean {
    return this.#empty.has(id);
  }

  /** Returns the voters that have lost their data if the others are not a majority, and otherwise none. */
  blocking(members: readonly Member[], membersIndex: number, isConnected: (storage: number) => boolean): NodeId[] {
    // The group may have other voters by now.
    if (this.#empty.size === 0 || membersIndex < this.#latestMembersIndex) return [];
    const voters = members.filter(({ isVoter }) => isVoter);
    const isLost = ({ id, storage }: Member): boolean =>
      (this.#empty.get(id)?.storage ?? storage) !== storage && !isConnected(storage);
    const idsOf = (some: readonly Member[]): NodeId[] => [...new Set(some.map(({ id }) => id))];
    const lost = idsOf(voters.filter(isLost));
    return lost.length * 2 >= idsOf(voters).length ? lost.sort(compareIds) : [];
  }
}

export function describeLostDisk(id: NodeId, location: string): string {
  return (
    `the group already has a node ${id}, whose data is not in ${location}. If that data is lost, leave this node ` +
    `running, and call replace(${JSON.stringify(id)}) on another node`
  );
}

export function describeLostMajority(ids: readonly NodeId[]): string {
  return (
    `the group has lost its majority, because the data of ${ids.map((id) => `node ${id}`).join(" and ")} is missing, ` +
    "and replace cannot repair that. Start each with its original directory, or if that is lost, stop all nodes and " +
    "call unsafelyRecoverRaftNode for one that has its data"
  );
}
