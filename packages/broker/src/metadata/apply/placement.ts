import type { NodeId } from "@chronik/raft-core";

/**
 * Kafka's rack-unaware placement. First replicas go round robin from a start chosen by the seed. The others follow at a
 * shift that grows with each round, so that a failed leader's partitions are taken over by many nodes.
 *
 * `replicationFactor` must be in `[1, nodes.length]`.
 */
export function placeReplicas(
  nodes: readonly NodeId[],
  options: { readonly partitionCount: number; readonly replicationFactor: number; readonly placementSeed: number },
): NodeId[][] {
  const sorted = [...nodes].sort((left, right) => left - right);
  const count = sorted.length;
  const start = options.placementSeed % count;
  let shift = Math.floor(options.placementSeed / count) % count;
  const assignments: NodeId[][] = [];
  for (let partition = 0; partition < options.partitionCount; partition++) {
    if (partition > 0 && partition % count === 0) shift++;
    const first = (start + partition) % count;
    const replicas = [sorted[first]!];
    for (let follower = 0; follower < options.replicationFactor - 1; follower++) {
      const distance = 1 + ((shift + follower) % (count - 1));
      replicas.push(sorted[(first + distance) % count]!);
    }
    assignments.push(replicas);
  }
  return assignments;
}
