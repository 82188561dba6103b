/** Released names that have been replaced. */
import type { ClusterStatus } from "./status/cluster-status.ts";

/** Returns a copy of a status in which `healthy` also appears as `isWell`. */
export function withIsWell(status: ClusterStatus & { readonly time?: string }): object {
  return { ...status, isWell: status.healthy };
}
