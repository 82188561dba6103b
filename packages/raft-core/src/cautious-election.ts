import type { Caution, LogEnd } from "./caution.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE } from "./entry.ts";

export function setCaution(core: RaftCore, caution: Caution | null): void {
  core.caution = caution;
  if (caution === null || core.role === "leader") return;
  if (caution.term > core.term) core.becomeFollower(caution.term, NO_NODE);
  if (core.vote === NO_NODE && caution.term === core.term) core.setVote(core.id);
}

/** Returns whether this server's {@link Caution} allows it to vote for a candidate with the given log. */
export function mayElect({ caution }: RaftCore, { lastTerm, lastIndex }: LogEnd): boolean {
  if (caution === null) return true;
  const { least } = caution;
  if (least === null) return false;
  return lastTerm === least.lastTerm ? lastIndex >= least.lastIndex : lastTerm > least.lastTerm;
}
