import type { RaftBug } from "./raft-bug.ts";

/** Bugs in the recovery of a group that permanently lost its quorum. */
export const RECOVERY_BUGS: readonly RaftBug[] = [
  {
    name: "a recovery reuses a term that the lost voters may have reached",
    find: "core.term + RECOVERY_TERM_GAP",
    replace: "core.term + 1",
  },
  {
    name: "a recovered group still counts the lost voters",
    find: "configurationOf({ voters: [id] })",
    replace: "configurationOf({ voters: [id, ...excludedVoters] })",
  },
];
