import { type Finding, problem } from "../finding.ts";
import type { Partition } from "../partitions/index.ts";

/** Finds the tiered records that a node without remote storage cannot serve. */
export function* checkTierless(self: number, partitions: readonly Partition[]): Iterable<Finding> {
  const tiered = partitions.filter(({ startOffset, replica }) => startOffset < replica.logStartOffset);
  for (const topic of new Set(tiered.map((partition) => partition.topic))) {
    yield problem("unreadableTier", {
      isLocal: true,
      topic,
      advice: "set remote.storage.url, and restart the node",
      message: `topic ${topic} has records in remote storage, which node ${self} cannot read`,
    });
  }
}
