import { readTextFile, UsageError } from "@chronik/common";
import { type RankedSurvivor, rankSurvivors, type Survivor } from "@chronik/raft-core";

/** The output of `chronik member recover --json`, used to compare the survivors of a cluster. */
export interface SurvivorRecord {
  readonly clusterId: string;
  /** Null for clusters that predate it. */
  readonly clusterInstanceId: string | null;
  readonly survivor: Survivor;
  /** The other nodes that `chronik start --nodes` runs on the same machine. */
  readonly sameMachine?: readonly Survivor[] | undefined;
}

/** @throws UsageError if the file is not `--json` output, or the file system's error. */
export async function readSurvivor(file: string): Promise<SurvivorRecord> {
  const text = readTextFile(file);
  // Loaded lazily, because a running node never needs it.
  const { survivorSchema } = await import("./survivor-schema.ts");
  try {
    return survivorSchema.parse(JSON.parse(text));
  } catch (cause) {
    throw new UsageError(`${file} is not the output of chronik member recover --json`, { cause });
  }
}

/**
 * Ranks survivors, best first.
 *
 * @throws UsageError if they belong to different clusters.
 */
export function rankAmong(records: readonly SurvivorRecord[]): readonly RankedSurvivor[] {
  const [own, ...others] = records;
  const ids = new Set(records.map(({ survivor }) => survivor.id));
  if (ids.size < records.length)
    throw new UsageError("a node cannot be compared with itself; pass the files of other nodes");
  for (const { clusterId, clusterInstanceId, survivor } of others) {
    if (clusterId === own!.clusterId && clusterInstanceId === own!.clusterInstanceId) continue;
    throw new UsageError(
      `node ${survivor.id} belongs to another cluster, bootstrapped separately from this ` +
        "node's; they cannot be compared",
    );
  }
  // A node appears twice if the files of several nodes of one machine are given.
  const survivors = records.flatMap(({ survivor, sameMachine = [] }) => [survivor, ...sameMachine]);
  return rankSurvivors([...new Map(survivors.map((each) => [each.id, each])).values()]);
}
