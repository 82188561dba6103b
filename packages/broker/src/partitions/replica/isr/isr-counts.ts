import type { PartitionImage } from "../../../metadata/index.ts";

/** ISR change counters for the partitions that a node leads. */
export interface IsrCounts {
  isrShrinks: number;
  isrExpansions: number;
}

/** Counts an ISR change, whether the leader requested it or the controller fenced a node. */
export function countIsrChange(counts: IsrCounts, before: PartitionImage, after: PartitionImage): void {
  const fellOut = (node: number) => !after.isr.includes(node) && after.replicas.includes(node);
  if (before.isr.some(fellOut)) counts.isrShrinks++;
  if (after.isr.some((node) => !before.isr.includes(node))) counts.isrExpansions++;
}
