import { NO_MEMBERS } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { NO_NODE, type NodeId } from "./entry.ts";
import { beginHistory } from "./initial-members.ts";
import { initialConfiguration } from "./options.ts";

/**
 * Sets the initial voters at runtime, for a node that first has to discover whether a group exists. An empty list means
 * that the node joins a group. Returns whether the call took effect: a configuration in the log takes precedence, and a
 * node that already has entries cannot change its initial voters.
 */
export function setInitialVoters(core: RaftCore, voters: readonly NodeId[]): boolean {
  const initial = initialConfiguration({ voters });
  const joins = core.configuration === NO_MEMBERS;
  if (core.history.latestIndex > 0 || core.log.snapshot !== undefined) return false;
  if (!joins && core.log.lastIndex > 0) return false;
  beginHistory(core.history, initial, core.recordedMembers);
  // A candidate's tally is based on the previous voters.
  if (core.role !== "follower") core.becomeFollower(core.term, NO_NODE);
  // All initial voters may have been waiting for a long time. Keep them from campaigning at the same moment.
  core.resetElectionElapsed();
  return true;
}
