import { type Bounds, QUIET } from "./bounds.ts";

/** A named set of bounds. */
export interface Scope {
  readonly name: string;
  /** Short description for `--help`. */
  readonly what: string;
  readonly bounds: Bounds;
}

/** Sorted from smallest to largest. */
export const SCOPES: readonly Scope[] = [
  {
    name: "min-isr",
    what: "min.insync.replicas=2, with node crashes",
    bounds: { ...QUIET, records: 2, kills: 2, minInsyncReplicas: 2 },
  },
  {
    name: "interleavings",
    what: "no faults, all interleavings",
    bounds: { ...QUIET, records: 2, slow: "everything" },
  },
  {
    name: "disks",
    what: "one slow disk at a time, with a power loss on any node",
    bounds: { ...QUIET, records: 2, powerCuts: 1, slow: { count: 1, of: ["disks"] } },
  },
  {
    name: "power",
    what: "process kills, and power losses on one node or all",
    bounds: { ...QUIET, records: 2, kills: 1, powerCuts: 1, blackouts: 1 },
  },
  {
    name: "isr",
    what: "a slow link and quorum, with ISR shrinks and expansions",
    bounds: { ...QUIET, records: 2, lags: 1, slow: { count: 2, of: ["links", "quorum"] } },
  },
  {
    name: "wipes",
    what: "a slow quorum or controller, with wiped disks",
    bounds: {
      ...QUIET,
      records: 1,
      kills: 1,
      wipes: 1,
      suspicions: 1,
      slow: { count: 1, of: ["quorum", "controller"] },
    },
  },
  {
    name: "quorum",
    what: "a slow quorum, with crashes and false failure detection",
    bounds: { ...QUIET, records: 1, kills: 1, suspicions: 2, slow: { count: 1, of: ["quorum"] } },
  },
  {
    name: "restarts",
    what: "one slow link at a time, with restarts that the controller misses",
    bounds: { ...QUIET, records: 2, restarts: 2, slow: { count: 1, of: ["links"] } },
  },
  {
    name: "double",
    what: "leader changes that outpace follower truncation",
    bounds: {
      ...QUIET,
      records: 2,
      suspicions: 2,
      slow: { count: 0, of: [], first: ["the link 1→2", "the link 2→3"] },
    },
  },
  {
    name: "stale",
    what: "stale metadata on one node, with crashes and false failure detection",
    bounds: { ...QUIET, records: 1, kills: 1, suspicions: 1, slow: { count: 1, of: ["metadata"] } },
  },
  {
    name: "failovers",
    what: "one slow link at a time, with crashes and false failure detection",
    bounds: { ...QUIET, records: 2, kills: 1, suspicions: 1, slow: { count: 1, of: ["links"] } },
  },
];

/** @throws {Error} if no scope has this name. */
export function scopeNamed(name: string): Scope {
  const scope = SCOPES.find((one) => one.name === name);
  if (scope === undefined) throw new Error(`there is no scope "${name}"`);
  return scope;
}
