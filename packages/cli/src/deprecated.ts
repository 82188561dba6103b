/** Released names that have been replaced. */

/** Returns a copy of a status in which `healthy` also appears as `isWell`. */
export function withIsWell<Status extends { readonly healthy: boolean }>(status: Status): object {
  return { ...status, isWell: status.healthy };
}
