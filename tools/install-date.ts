/**
 * The checks install examples and tools without lockfiles. With npm's `--before`, they ignore the versions that were
 * published after this time, so that another project's release cannot fail a lane and block ours. Advance it after
 * each release, and when you pin a version that is newer.
 */
export const INSTALL_BEFORE = "2027-01-08T10:00:00Z";
