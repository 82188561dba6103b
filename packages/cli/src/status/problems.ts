import { counted, formatAddress } from "@chronik/common";
import type { ClusterStatus, NodeStatus } from "./cluster-status.ts";

/** Maximum number of partitions listed. */
const NAMED_MAX = 5;

type Observed = Pick<ClusterStatus, "metadataLeader" | "nodes" | "partitions" | "findings">;

/** Returns every reason why a cluster is unhealthy, one sentence each. */
export function problemsOf({ metadataLeader, nodes, partitions, findings }: Observed): readonly string[] {
  const { offline, belowMinInSync, underReplicated, mayBeOutdated } = partitions;
  const withNames = (names: readonly string[], what: string) => {
    return names.length === 0 ? [] : [`${counted(names.length, "partition")} ${what}: ${named(names)}`];
  };
  return [
    ...(metadataLeader === null ? ["there is no controller: is a majority of the voters up?"] : []),
    ...(metadataLeader !== null && mayBeOutdated ? ["the metadata of the queried node may be outdated"] : []),
    ...nodes.flatMap(problemOf),
    ...withNames(offline, "offline"),
    ...withNames(belowMinInSync, "below min.insync.replicas"),
    ...withNames(underReplicated, "under-replicated"),
    ...findings.filter(({ isProblem }) => isProblem).map(({ message }) => message),
  ];
}

function problemOf({ nodeId, state, behind, disk, address }: NodeStatus): readonly string[] {
  if (state === "down") return [`node ${nodeId} is down`];
  if (state === "silent") return [`node ${nodeId} is not responding at ${formatAddress(address!)}`];
  if (state === "joining") return [`node ${nodeId} is joining and is ${behind} entries behind in the metadata log`];
  return disk?.isFull ? [`the disk of node ${nodeId} is full`] : [];
}

/** Lists the first few names. */
export function named(names: readonly string[]): string {
  return [...names.slice(0, NAMED_MAX), ...(names.length > NAMED_MAX ? ["…"] : [])].join(", ");
}
