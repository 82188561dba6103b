import { isVoter } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { RaftError } from "./error.ts";

/*
 * A heartbeat's commit index never exceeds what its recipient has acknowledged. If it is beyond the end of the log, the
 * node has lost acknowledged entries, and perhaps its vote. As a voter, it could then elect a leader that lacks a
 * committed entry, which would be overwritten.
 *
 * A learner loses nothing that counted, and is simply sent the log again. A node with an empty log may not know which
 * of the two it is, so it does not vote until it has caught up and does know.
 */

/**
 * Called when the leader names an acknowledged entry that this log lacks.
 *
 * @throws {RaftError} `RAFT_STATE_LOST`
 */
export function noticeLostState(core: RaftCore, acknowledged: number): void {
  core.refused.conflicting++;
  if (core.options.toleratesLostState) return;
  core.lostIndex = Math.max(core.lostIndex, acknowledged);
  if (isVoter(core.configuration, core.id)) throw stateLost(core);
}

/**
 * Called after an append or a snapshot, on a node that has noticed a loss.
 *
 * @throws {RaftError} `RAFT_STATE_LOST`
 */
export function resolveLostState(core: RaftCore, leaderCommit: number): void {
  if (core.commit < Math.max(leaderCommit, core.lostIndex)) return;
  if (isVoter(core.configuration, core.id)) throw stateLost(core);
  core.lostIndex = 0;
}

function stateLost({ id, lostIndex }: RaftCore): RaftError {
  return new RaftError(
    "RAFT_STATE_LOST",
    `node ${id} had acknowledged entry ${lostIndex}, but started without it: its storage was emptied or restored ` +
      `from an older copy. Do not restart it. Remove node ${id} with changeMembership on the leader, then start it ` +
      "with a new id, an empty log and no voters, and add it as a learner",
  );
}
