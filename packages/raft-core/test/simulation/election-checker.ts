import type { LogReader, Message, NodeId, Status } from "../../src/index.ts";
import { slotOf } from "./slot.ts";
import { Violation } from "./violation.ts";

/** A leader's log at the time of its election. All later entries are of the leader's own term. */
interface Election {
  readonly leader: NodeId;
  /** The index of `terms[0]`. */
  readonly firstIndex: number;
  /** The terms of the entries that had been handed to storage. */
  readonly terms: readonly (number | undefined)[];
  /** From here on every entry is of the leader's own term. */
  readonly ownFrom: number;
}

/**
 * Checks elections: one leader per term, no campaign without a successful pre-vote, and acknowledgments only to the
 * term's leader and only for that leader's entries.
 */
export class ElectionChecker {
  readonly #elections = new Map<number, Election>();
  /** Bit set of pre-vote grants, by candidate and term. All bits are set if a leader sent TimeoutNow. */
  readonly #grants = new Map<number, number>();

  sent(message: Message, durable: LogReader): void {
    if (message.kind === "preVoteResponse" && message.granted) this.#allow(message.to, message.term, 1 << message.from);
    if (message.kind === "timeoutNowRequest") this.#allow(message.to, message.term + 1, -1);
    if (message.kind === "appendResponse" && message.accepted) {
      this.#acknowledged(message.from, message.to, message.term, message.matchIndex, durable);
    }
  }

  /** A node increments its term only after a majority of pre-votes (thesis, section 9.6) or at its leader's request. */
  campaigned(status: Status): void {
    const { id, term, configuration } = status;
    const grants = (this.#grants.get(slotOf(term, id)) ?? 0) | (1 << id);
    for (const half of [configuration.voters, configuration.votersOutgoing]) {
      const willing = half.filter((voter) => ((grants >> voter) & 1) === 1).length;
      if (half.length > 0 && willing * 2 <= half.length) {
        throw new Violation(`node ${id} raised the term to ${term} without a majority of pre-votes`);
      }
    }
  }

  /** Election safety (section 5.2): one election per term, even if the same server would win twice (KAFKA-10527). */
  elected(status: Status, log: LogReader): void {
    const { id, term, writtenIndex, lastIndex } = status;
    const other = this.#elections.get(term);
    if (other !== undefined && other.leader !== id) {
      throw new Violation(`two leaders in term ${term}: ${other.leader} and ${id}`);
    }
    if (other !== undefined) throw new Violation(`node ${id} was elected twice in term ${term}`);
    const firstIndex = log.firstIndex();
    const terms: (number | undefined)[] = [];
    for (let index = firstIndex; index <= Math.min(writtenIndex, lastIndex - 1); index++) terms.push(log.term(index));
    this.#elections.set(term, { leader: id, firstIndex, terms, ownFrom: lastIndex });
  }

  /** An acknowledged entry must be durable and must be the one that this term's leader has at that index. */
  #acknowledged(from: NodeId, to: NodeId, term: number, index: number, durable: LogReader): void {
    if (durable.lastIndex() < index) throw new Violation(`${from} acknowledged ${index} before it was durable`);
    const election = this.#elections.get(term);
    if (election?.leader !== to)
      throw new Violation(`${from} acknowledged ${index} to ${to}, not the leader of ${term}`);
    const wanted = index >= election.ownFrom ? term : election.terms[index - election.firstIndex];
    const found = durable.term(index);
    if (wanted !== undefined && found !== undefined && wanted !== found) {
      throw new Violation(`${from} acknowledged ${index} of term ${wanted} and holds one of term ${found}`);
    }
  }

  #allow(candidate: NodeId, term: number, voters: number): void {
    const key = slotOf(term, candidate);
    this.#grants.set(key, (this.#grants.get(key) ?? 0) | voters);
  }
}
