import { clientFinding, fullDisk, type HealthFinding } from "@chronik/client";
import { formatAddress } from "@chronik/common";
import type { ClusterStatus, NodeStatus } from "./cluster-status.ts";

/** Derives the verdict from the findings alone, so that a cluster is never unhealthy without a cause and advice. */
export function verdictOf(findings: readonly HealthFinding[]): Pick<ClusterStatus, "healthy" | "problems"> {
  const problems = findings.filter(({ isProblem }) => isProblem).map(({ message }) => message);
  return { healthy: problems.length === 0, problems };
}

/** Reports a missing controller, or a queried node that has lost contact with it. */
export function checkController(metadataLeader: number | null, mayBeOutdated: boolean): HealthFinding[] {
  if (metadataLeader === null) {
    const advice = "start a majority of the voters, and check that they can reach each other's controller listener";
    return [clientFinding("noController", { message: "there is no controller", advice })];
  }
  if (!mayBeOutdated) return [];
  const message = "the metadata of the queried node may be outdated";
  const advice = `query another node with -b, and check this one's connection with node ${metadataLeader}`;
  return [clientFinding("outdatedMetadata", { message, advice })];
}

/** Reports the state of a node. One that is down is left to `availabilityFindings`, which names its topics. */
export function checkNode({ nodeId, state, behind, disk, address }: NodeStatus): HealthFinding[] {
  switch (state) {
    case "up":
    case "down":
      return disk?.isFull ? [fullDisk(nodeId)] : [];
    case "silent": {
      const message = `node ${nodeId} is not responding at ${formatAddress(address!)}`;
      const advice = `start node ${nodeId} if it has stopped; otherwise check its load and the network to that address`;
      return [clientFinding("silentNode", { message, advice })];
    }
    case "joining": {
      const message = `node ${nodeId} is joining and is ${behind} entries behind in the metadata log`;
      const advice = `wait for it; if it makes no progress, check that node ${nodeId} is running, and read its log`;
      return [clientFinding("joiningNode", { message, advice })];
    }
  }
}

export function unreachableCluster({ message }: Error): HealthFinding {
  const advice = "start the nodes, or check the addresses in -b and the network";
  return clientFinding("unreachableCluster", { message, advice });
}
