import { isCount, requireArgument } from "./arguments.ts";
import type { NodeId } from "./entry.ts";
import { checkLog } from "./log-check.ts";
import type { LogReader } from "./ports.ts";

/**
 * A summary of a surviving node's log. It is plain data without payloads, so it can be collected from several hosts.
 */
export interface Survivor {
  readonly id: NodeId;
  /** A witness ranks last: it has no data to recover from, but its commit index is still useful. */
  readonly witness: boolean;
  readonly term: number;
  /** The highest index that it knows to be committed. */
  readonly commit: number;
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** The first index of each term, ascending. The first item is for the index before `firstIndex`. */
  readonly terms: readonly { readonly term: number; readonly from: number }[];
}

/** A survivor, compared with the others. */
export interface RankedSurvivor {
  readonly survivor: Survivor;
  /** Its log holds everything that any of the survivors knows to be committed. */
  readonly complete: boolean;
}

/**
 * Reads the summary that {@link rankSurvivors} compares. The node must be stopped.
 *
 * @throws {RaftError} `RAFT_LOG_INVALID`
 */
export function inspectSurvivor(options: { id: NodeId; witness?: boolean; log: LogReader }): Survivor {
  const { id, witness = false, log } = options;
  requireArgument(isCount(id) && id > 0, "id must be a positive integer", id);
  requireArgument(typeof witness === "boolean", "witness must be a boolean", witness);
  checkLog(log);
  const firstIndex = log.firstIndex();
  const lastIndex = log.lastIndex();
  const terms: { term: number; from: number }[] = [];
  for (let from = firstIndex - 1; from <= lastIndex; from++) {
    const term = log.term(from)!;
    if (term !== terms.at(-1)?.term) terms.push({ term, from });
  }
  const { term, commit } = log.hardState();
  return { id, witness, term, commit: Math.max(commit, log.snapshot()?.index ?? 0), firstIndex, lastIndex, terms };
}

/**
 * Sorts the survivors, best recovery source first. As in an election, the latest last term wins, then the longest log
 * (section 5.4.1).
 *
 * Holding every entry that some survivor knows to be committed takes precedence. A log can end in a later term and
 * still lack such an entry, if its tail came from a leader without followers and the leader that would have overwritten
 * it is lost (figure 8).
 */
export function rankSurvivors(survivors: readonly Survivor[]): readonly RankedSurvivor[] {
  const committed = survivors.map((survivor) => ({ index: survivor.commit, term: termAt(survivor, survivor.commit) }));
  const ranked = survivors.map((survivor) => ({
    survivor,
    complete: committed.every(({ index, term }) => holds(survivor, index, term)),
  }));
  return ranked.sort(
    (a, b) =>
      Number(a.survivor.witness) - Number(b.survivor.witness) ||
      Number(b.complete) - Number(a.complete) ||
      lastTermOf(b.survivor) - lastTermOf(a.survivor) ||
      b.survivor.lastIndex - a.survivor.lastIndex,
  );
}

/** Compacted entries were committed, and committed entries are identical on all nodes. */
function holds(survivor: Survivor, index: number, term: number | undefined): boolean {
  return index < survivor.firstIndex - 1 || (index <= survivor.lastIndex && termAt(survivor, index) === term);
}

/** Undefined below `firstIndex - 1`. */
function termAt({ terms }: Survivor, index: number): number | undefined {
  return terms.findLast(({ from }) => from <= index)?.term;
}

function lastTermOf({ terms }: Survivor): number {
  return terms.at(-1)!.term;
}
