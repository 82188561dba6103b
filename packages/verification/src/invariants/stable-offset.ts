import type { LogShadow } from "./log-shadow.ts";
import { demand } from "./violation.ts";

/**
 * Derives the last stable offset from a log's batches: the first offset of the oldest transaction that has no marker
 * below the high watermark, or else the high watermark. Batches before `startOffset` are ignored.
 */
export function stableOffsetOf(shadow: LogShadow, startOffset: number, highWatermark: number): number {
  if (!shadow.hasTransactions) return highWatermark;
  const openSince = new Map<number, number>();
  for (let index = shadow.indexAt(startOffset); index < shadow.batches.length; index++) {
    const { baseOffset, lastOffset, producerId, isTransactional, isControl } = shadow.batches[index]!;
    if (lastOffset >= highWatermark) break;
    if (isControl) openSince.delete(producerId);
    else if (isTransactional && !openSince.has(producerId))
      openSince.set(producerId, Math.max(baseOffset, startOffset));
  }
  return Math.min(highWatermark, ...openSince.values());
}

/**
 * Lists the stable offsets of a replica that knows of markers above its high watermark, up to any offset until
 * `markersEnd`. A replica that has restarted can know of them from its snapshot.
 */
export function stableOffsetsAhead(
  shadow: LogShadow,
  { startOffset, highWatermark, markersEnd }: { startOffset: number; highWatermark: number; markersEnd: number },
): number[] {
  return shadow.batches
    .filter(({ isControl, lastOffset }) => isControl && lastOffset >= highWatermark && lastOffset < markersEnd)
    .map(({ lastOffset }) => Math.min(highWatermark, stableOffsetOf(shadow, startOffset, lastOffset + 1)));
}

/**
 * Compares a replica's last stable offset with the derived one. After a deletion, it may also be the log start offset,
 * because an open transaction may have begun in the deleted batches.
 *
 * @param ahead See {@link stableOffsetsAhead}.
 */
export function demandStableOffset(
  {
    reported,
    derived,
    ahead = [],
    startOffset,
  }: { reported: number; derived: number; ahead?: readonly number[]; startOffset: number },
  at: () => string,
): void {
  demand(
    reported === derived ||
      ahead.includes(reported) ||
      (startOffset > 0 && reported === Math.min(startOffset, derived)),
    "the last stable offset does not match the log",
    () => `${at()} reports ${reported}, but its batches are stable up to ${derived}`,
  );
}
