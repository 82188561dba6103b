import type { RaftCore } from "./core.ts";
import type { Entry } from "./entry.ts";
import { noticeLostState, resolveLostState } from "./lost-state.ts";
import type { AppendRequest, HeartbeatRequest } from "./message.ts";
import { mayHold } from "./witness.ts";

/*
 * The follower's side of log replication (section 5.3). The caller has checked that the sender is the leader of the
 * current term. Every rule is idempotent in (term, index), because messages may be duplicated, delayed or reordered.
 */

export function handleAppendRequest(core: RaftCore, message: AppendRequest): void {
  const { log } = core;
  if (message.entries.some(({ kind }) => !mayHold(core.options.witness, kind))) {
    core.refused.conflicting++;
    return;
  }
  // The start of the message may already be compacted here, but committed entries always match (openraft #511).
  if (message.prevLogIndex < core.commit) {
    accept(core, message, core.commit);
    return;
  }
  if (log.term(message.prevLogIndex) !== message.prevLogTerm) {
    reject(core, message);
    return;
  }
  const fresh = firstDifference(core, message.entries);
  if (fresh !== undefined) {
    const entries = message.entries.slice(fresh);
    if (entries[0]!.index <= core.commit) {
      core.refused.conflicting++;
      return;
    }
    core.appendEntries(entries);
  }
  const lastNew = message.prevLogIndex + message.entries.length;
  // Commit only the prefix that is known to match: the log may have a tail that the leader does not have.
  core.commitTo(Math.min(message.leaderCommit, lastNew));
  if (core.lostIndex > 0) resolveLostState(core, message.leaderCommit);
  accept(core, message, lastNew);
}

export function handleHeartbeatRequest(core: RaftCore, message: HeartbeatRequest): void {
  if (message.leaderCommit > core.log.lastIndex) noticeLostState(core, message.leaderCommit);
  else core.commitTo(message.leaderCommit);
  core.send({
    kind: "heartbeatResponse",
    from: core.id,
    to: message.from,
    term: core.term,
    round: message.round,
  });
}

function accept(core: RaftCore, message: AppendRequest, matchIndex: number): void {
  core.sendAfterDurable(matchIndex, {
    kind: "appendResponse",
    from: core.id,
    to: message.from,
    term: core.term,
    accepted: true,
    matchIndex,
    hintIndex: 0,
    hintTerm: 0,
  });
}

/** Rejects with a hint: the last index that may still match, given that the leader's earlier terms are no higher. */
function reject(core: RaftCore, message: AppendRequest): void {
  const from = Math.min(message.prevLogIndex, core.log.lastIndex);
  const hint = core.log.lastIndexOfTermAtMost(from, message.prevLogTerm);
  core.send({
    kind: "appendResponse",
    from: core.id,
    to: message.from,
    term: core.term,
    accepted: false,
    matchIndex: message.prevLogIndex,
    hintIndex: hint.index,
    hintTerm: hint.term,
  });
}

/** Returns the position of the first entry that is not in the log. A message without new entries truncates nothing. */
function firstDifference(core: RaftCore, entries: readonly Entry[]): number | undefined {
  const at = entries.findIndex((entry) => core.log.term(entry.index) !== entry.term);
  return at === -1 ? undefined : at;
}
