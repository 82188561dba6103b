import type { ObservedRaft, ObservedRaftLog } from "./observed.ts";
import { demand } from "./violation.ts";

interface Member {
  commit: number;
  term: number;
  durableIndex: number;
  /** The last term in which it led. That term must have been durable before it could win the election. */
  termLed: number;
}

/**
 * Checks Raft's safety properties (figure 3 of the paper) against the nodes' observable state:
 *
 * - A term has at most one leader.
 * - A leader of a new highest term has all committed entries.
 * - A node whose disk was replaced does not lead until it has the entries committed before the replacement. Otherwise
 *   it has bootstrapped a second cluster.
 * - The term never decreases within an incarnation, and after a restart it is at least the last term that the node led.
 * - The commit index never decreases within an incarnation and never exceeds the log.
 * - The committed entry at an index is the same on all nodes, forever.
 * - Durable entries survive a restart.
 */
export class RaftInvariants {
  readonly #members = new Map<number, Member>();
  readonly #leaderOf = new Map<number, number>();
  /** Hash of the committed entry at each index. Index 0 is unused. */
  readonly #committed: (number | undefined)[] = [];
  /** For nodes that restarted with an empty disk, the committed index at that time. */
  readonly #emptiedAt = new Map<number, number>();
  #lastTermLed = 0;
  /** Checks the state that survived a restart. */
  started(node: number, raft: ObservedRaft, log: ObservedRaftLog): void {
    const before = this.#members.get(node);
    if (before !== undefined) {
      const { term } = log.hardState();
      demand(
        term >= before.termLed,
        "a node forgets its term",
        () => `node ${node} led in term ${before.termLed} and has come back in term ${term}`,
      );
      demand(
        log.lastIndex() >= before.durableIndex,
        "the Raft log loses durable entries",
        () => `node ${node} had index ${before.durableIndex} on disk and has come back with ${log.lastIndex()}`,
      );
    }
    const termLed = before?.termLed ?? 0;
    this.#members.set(node, { commit: 0, term: raft.term, durableIndex: raft.durableIndex, termLed });
  }

  /** Records that the node's disk was replaced with an empty one. */
  emptied(node: number): void {
    this.forget(node);
    this.#emptiedAt.set(node, this.committedIndex);
  }

  /** Discards the expectations about the node's disk. */
  forget(node: number): void {
    this.#members.delete(node);
  }

  /** The highest index that any node has committed. */
  get committedIndex(): number {
    return Math.max(0, this.#committed.length - 1);
  }

  afterStep(node: number, raft: ObservedRaft, log: ObservedRaftLog): void {
    const member = this.#members.get(node);
    if (member === undefined) return;
    demand(
      raft.term >= member.term,
      "the term decreases",
      () => `node ${node}, from term ${member.term} to ${raft.term}`,
    );
    member.term = raft.term;
    member.durableIndex = raft.durableIndex;
    if (raft.role === "leader" && member.termLed !== raft.term) {
      member.termLed = raft.term;
      this.#mayLead(node, raft.term, log);
      const other = this.#leaderOf.getOrInsert(raft.term, node);
      demand(other === node, "two leaders in a term", () => `nodes ${other} and ${node} in term ${raft.term}`);
    }
    if (raft.commit !== member.commit) this.#committedMore(node, { raft, log, member });
  }

  #mayLead(node: number, term: number, log: ObservedRaftLog): void {
    const lastIndex = log.lastIndex();
    const emptiedAt = this.#emptiedAt.get(node) ?? 0;
    demand(
      lastIndex >= emptiedAt,
      "a second cluster is bootstrapped",
      () => `node ${node}, whose disk was lost, leads in term ${term} with ${lastIndex} of ${emptiedAt} entries`,
    );
    demand(
      term <= this.#lastTermLed || lastIndex >= this.committedIndex,
      "a metadata leader lacks committed entries",
      () => `node ${node} leads in term ${term} with ${lastIndex} entries, and ${this.committedIndex} are committed`,
    );
    this.#lastTermLed = Math.max(this.#lastTermLed, term);
  }

  #committedMore(node: number, { raft, log, member }: { raft: ObservedRaft; log: ObservedRaftLog; member: Member }) {
    demand(
      raft.commit >= member.commit,
      "the commit index decreases",
      () => `node ${node}, from ${member.commit} to ${raft.commit}`,
    );
    demand(
      raft.commit <= raft.lastIndex,
      "the commit index is beyond the log",
      () => `node ${node} commits ${raft.commit} and has ${raft.lastIndex}`,
    );
    const from = Math.max(member.commit + 1, log.firstIndex());
    member.commit = raft.commit;
    if (from > raft.commit) return;
    for (const entry of log.entries({ from, to: raft.commit + 1, bytesMax: Number.POSITIVE_INFINITY })) {
      const hash = hashOf(entry.term, entry.data);
      const known = this.#committed[entry.index];
      demand(
        known === undefined || known === hash,
        "committed entries differ",
        () =>
          `index ${entry.index}: node ${node} committed an entry (term ${entry.term}) ` +
          "that differs from other nodes",
      );
      this.#committed[entry.index] = hash;
    }
  }
}

/** FNV-1a. */
function hashOf(term: number, data: Uint8Array): number {
  let hash = Math.imul(0x811c9dc5 ^ term, 0x01000193);
  for (let at = 0; at < data.length; at++) hash = Math.imul(hash ^ data[at]!, 0x01000193);
  return hash >>> 0;
}
