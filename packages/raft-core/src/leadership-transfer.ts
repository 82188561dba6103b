import { isVoter, isWitness } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { campaign } from "./election.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import type { Leading } from "./leading.ts";
import type { TimeoutNowRequest } from "./message.ts";

/*
 * Leadership transfer (thesis, section 3.10). The leader stops accepting proposals, brings the target up to date, and
 * tells it to campaign immediately. If that takes longer than an election timeout, the leader aborts the transfer.
 */

/**
 * Whether the transfer started. It has succeeded once the target becomes leader. With `notVoter` and `witness`, the
 * target cannot lead.
 */
export type TransferResult =
  { readonly ok: true } | { readonly ok: false; readonly reason: "notLeader" | "notVoter" | "witness" | "stopped" };

export function transferLeadership(core: RaftCore, to: NodeId): TransferResult {
  const { leading } = core;
  if (leading === undefined) return { ok: false, reason: "notLeader" };
  if (to === core.id || (to !== NO_NODE && leading.transferee === to)) return { ok: true };
  const progress = leading.progress.get(to);
  if (progress === undefined || !isVoter(core.configuration, to)) return { ok: false, reason: "notVoter" };
  if (isWitness(core.configuration, to)) return { ok: false, reason: "witness" };
  leading.transferee = to;
  leading.transferElapsedTicks = 0;
  // The target's election bypasses the followers' promise on which the lease depends.
  leading.reads.endLease();
  if (progress.match < core.log.lastIndex) progress.appendDue = true;
  advanceTransfer(core, leading, to);
  return { ok: true };
}

/** Called after an acknowledgment from `from`. Sends TimeoutNow if it is the target and has caught up. */
export function advanceTransfer(core: RaftCore, leading: Leading, from: NodeId): void {
  if (leading.transferee !== from || leading.progress.get(from)?.match !== core.log.lastIndex) return;
  core.send({ kind: "timeoutNowRequest", from: core.id, to: from, term: core.term });
}

/** Campaigns without a pre-vote, because the leader requested the election. */
export function handleTimeoutNowRequest(core: RaftCore, message: TimeoutNowRequest): void {
  if (core.role === "follower" && (core.leader === message.from || core.leader === NO_NODE)) campaign(core, true);
}
