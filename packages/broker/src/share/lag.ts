import type { ShareStateSummary } from "./ports.ts";

/** Returns the number of offsets that are neither acknowledged nor archived, or -1 if it is unknown. */
export function shareLag(
  { startOffset, deliveryCompleteCount }: ShareStateSummary,
  endOffset: number | undefined,
): number {
  if (startOffset < 0 || deliveryCompleteCount < 0 || endOffset === undefined) return -1;
  return Math.max(0, endOffset - startOffset - deliveryCompleteCount);
}
