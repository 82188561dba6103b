import { isCount } from "./arguments.ts";
import type { Caution, LogEnd } from "./caution.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE } from "./entry.ts";

/** @throws TypeError unless `caution` is null or a {@link Caution}. */
export function requireCaution(caution: Caution | null): void {
  if (caution === null) return;
  const least = caution?.least;
  if (isCount(caution?.term) && (least === null || (isCount(least?.lastTerm) && isCount(least.lastIndex)))) return;
  throw new TypeError("setCaution takes null or { term, least }, where least is null or { lastTerm, lastIndex }");
}

/** Applies the voting restrictions of a {@link Caution}, or lifts them if it is null. */
export function setCaution(core: RaftCore, caution: Caution | null): void {
  const least = caution?.least ? { lastTerm: caution.least.lastTerm, lastIndex: caution.least.lastIndex } : null;
  core.caution = caution && { term: caution.term, least };
  if (caution === null || core.role === "leader") return;
  if (caution.term > core.term) core.becomeFollower(caution.term, NO_NODE);
  // Voting for itself uses up the vote that this server may already have cast in this term.
  if (core.vote === NO_NODE && caution.term === core.term) core.setVote(core.id);
}

/** Returns whether this server, which may have lost state, may vote for a candidate with the given log. */
export function mayElect({ caution, lostIndex }: RaftCore, { lastTerm, lastIndex }: LogEnd): boolean {
  if (lostIndex > 0) return false;
  if (caution === null) return true;
  const { least } = caution;
  if (least === null) return false;
  return lastTerm === least.lastTerm ? lastIndex >= least.lastIndex : lastTerm > least.lastTerm;
}
