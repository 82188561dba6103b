/** What a release may lack. All have records, compacted topics, topic configurations and committed offsets. */
export type Feature =
  | "node configurations"
  | "transactions"
  | "access control"
  | "consumer protocol"
  | "schemas"
  | "share groups"
  | "schedules"
  | "backup"
  | "tiering"
  | "paused queues"
  | "raft-node";

export interface Release {
  readonly commit: string;
  readonly description: string;
  /** The highest feature level that it supports. */
  readonly featureLevel: number;
  /** Everything that is not listed here is tested. */
  readonly lacks: readonly Feature[];
}

const SCHEDULES_AND_LATER = ["schedules", "backup", "tiering", "paused queues", "raft-node"] as const;
const SCHEMAS_AND_LATER = ["schemas", "share groups", ...SCHEDULES_AND_LATER] as const;

/** Oldest first. */
export const RELEASES: readonly Release[] = [
  {
    commit: "cc4c169",
    description: "stored format 1",
    featureLevel: 4,
    lacks: ["node configurations", "transactions", "access control", "consumer protocol", ...SCHEMAS_AND_LATER],
  },
  { commit: "0a31e125", description: "stored format 2", featureLevel: 12, lacks: SCHEMAS_AND_LATER },
  { commit: "c5070c3e", description: "schemas and share groups", featureLevel: 17, lacks: SCHEDULES_AND_LATER },
  {
    commit: "82818b6b",
    description: "schedules and the first bucket format",
    featureLevel: 22,
    lacks: ["paused queues", "raft-node"],
  },
  {
    commit: "54bcd136",
    description: "0.4.0, with queues and the sealed bucket format",
    featureLevel: 25,
    lacks: ["raft-node"],
  },
  { commit: "43594ae3b", description: "0.5.0, with deleted topics and job outcomes", featureLevel: 26, lacks: [] },
];

/** The only release that runs beside this checkout. */
export const PREVIOUS_RELEASE = RELEASES.at(-1)!;

export function supports(release: Release, feature: Feature): boolean {
  return !release.lacks.includes(feature);
}
