export const UNCLEAN_ELECTIONS = "unclean.leader.election.enable";

/**
 * Topic configurations that affect leader eligibility. All nodes must agree on them, so they cannot be set per node.
 */
export const AGREED_CONFIGS = ["min.insync.replicas", UNCLEAN_ELECTIONS] as const;
