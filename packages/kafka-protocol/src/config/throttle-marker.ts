/**
 * `--throttle` marks each entry that it adds to a list of throttled replicas with a second entry, whose partition
 * number is higher by this much. No such partition exists, so the marker throttles nothing.
 */
export const THROTTLE_MARKER = 1_000_000_000;
