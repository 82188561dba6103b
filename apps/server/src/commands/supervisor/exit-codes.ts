/**
 * Exit codes with which a supervised node tells its supervisor why it exited. A standalone node exits with code 1 in
 * both cases.
 */
export const EXIT_CODES = {
  /** The configuration is invalid, so a restart would fail again. */
  misconfigured: 78,
  /** The node was removed from the cluster and must not be restarted. */
  removed: 79,
} as const;
