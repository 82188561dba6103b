/**
 * Topic configurations that affect leader eligibility. All nodes must agree on them, so they cannot be set per node.
 */
export const AGREED_CONFIGS = ["min.insync.replicas", "unclean.leader.election.enable"] as const;
