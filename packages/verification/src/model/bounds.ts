/** The components that can be delayed. Everything else is instantaneous. */
export type ComponentKind = "links" | "disks" | "metadata" | "quorum" | "controller";

/**
 * The limits of an exploration. Every run within these bounds is explored, and no other.
 *
 * Components that are not delayed act immediately, in a fixed order. Delayed components act one step at a time,
 * interleaved with all other steps. `slow: "everything"` covers every interleaving. Delaying only a few components at a
 * time allows much deeper runs.
 */
export interface Bounds {
  /** Records that producers send, all with acks=all. */
  readonly records: number;
  /** Processes that are killed and later restarted. Their writes survive in the page cache. */
  readonly kills: number;
  /** Processes that are killed and restart before the controller notices. */
  readonly restarts: number;
  /** Power losses of single nodes, which lose all unsynced data. */
  readonly powerCuts: number;
  /** Power cuts that hit all nodes at once. */
  readonly blackouts: number;
  /** Nodes that restart with an empty disk. */
  readonly wipes: number;
  /** Live nodes that the controller wrongly considers dead. */
  readonly suspicions: number;
  /** Number of times that `replica.lag.time.max.ms` elapses. */
  readonly lags: number;
  /**
   * At most `count` components are slow at a time. `first` names those that are slow from the start, as in "the link
   * 1→2".
   */
  readonly slow:
    | "everything"
    | { readonly count: number; readonly of: readonly ComponentKind[]; readonly first?: readonly string[] };
  readonly minInsyncReplicas: number;
}

/** The events that are limited per run. */
export type Budget = "records" | "kills" | "restarts" | "powerCuts" | "blackouts" | "wipes" | "suspicions" | "lags";

/** Bounds with no faults and no records. */
export const QUIET: Bounds = {
  records: 0,
  kills: 0,
  restarts: 0,
  powerCuts: 0,
  blackouts: 0,
  wipes: 0,
  suspicions: 0,
  lags: 0,
  slow: { count: 0, of: [] },
  minInsyncReplicas: 1,
};
