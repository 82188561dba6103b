import { membersOf } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import type { NodeId } from "./entry.ts";
import type { Leading } from "./leading.ts";
import type { PreVoteRequest } from "./message.ts";
import type { Progress } from "./progress.ts";

/*
 * Notifies removed members. Without the entry that removes it, a node would campaign forever. The leader keeps
 * replicating to it until it has that entry and knows that it is committed, or has been silent for an election timeout.
 *
 * A departing node gets only committed entries. With an uncommitted removal, it could have the longest log, and would
 * then neither win an election nor vote for a member of the configuration that is still in effect.
 *
 * It gets no heartbeats. It may be restarted with empty storage as soon as its removal is committed, and the commit
 * index of a heartbeat would then make it stop with `RAFT_STATE_LOST`.
 *
 * A voter that was down is notified when it campaigns, if it knows the leader as a voter and the leader has taken no
 * snapshot since. Learners and witnesses never campaign, so they miss a removal while they are down.
 */

/** Called after an acknowledgment. The append that carried the removal also carried its commit index. */
export function finishDeparture(core: RaftCore, leading: Leading, from: NodeId, { departure, match }: Progress): void {
  if (departure !== undefined && Math.min(match, core.commit) >= departure.index) leading.progress.delete(from);
}

/** Repeats unacknowledged appends, and stops tracking removed nodes that are down or would need a snapshot. */
export function tickDepartures(core: RaftCore, leading: Leading): void {
  for (const [id, progress] of leading.progress) {
    if (progress.departure === undefined) continue;
    if (!isWorthNotifying(core, progress)) leading.progress.delete(id);
    else if (progress.ticksSinceContact % core.options.heartbeatTicks === 0) progress.allowAppend();
  }
}

/** Resumes the notification of a former member that was down during its removal, and now campaigns. */
export function notifyFormerMember(core: RaftCore, message: PreVoteRequest): void {
  const { leading, history } = core;
  // A node in a later term would depose this leader with its response.
  if (leading === undefined || leading.progress.has(message.from) || message.term > core.term + 1) return;
  const before = history.findLast((configuration) => membersOf(configuration).includes(message.from));
  if (before === undefined) return;
  leading.trackRemoved(message.from, { index: history.latestIndex, before }, core.log.lastIndex + 1, core.options);
}

function isWorthNotifying(core: RaftCore, progress: Progress): boolean {
  return progress.ticksSinceContact < core.options.electionTimeoutTicks && progress.next >= core.log.firstIndex;
}
