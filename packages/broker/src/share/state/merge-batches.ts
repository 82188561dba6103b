import type { StateBatch } from "../ports.ts";

/**
 * Overlays `changed` on `stored`, and drops the offsets before `startOffset`. The result is ascending and disjoint, and
 * adjacent batches with the same state are joined. Offsets that neither list covers remain uncovered.
 *
 * @param stored Ascending and disjoint.
 * @param changed In any order. If batches overlap, the later one wins.
 */
export function mergeBatches(
  stored: readonly StateBatch[],
  changed: readonly StateBatch[],
  startOffset: number,
): readonly StateBatch[] {
  let merged = stored;
  let from = 0;
  do {
    let to = from + 1;
    while (to < changed.length && changed[to]!.firstOffset > changed[to - 1]!.lastOffset) to++;
    merged = overlay(merged, changed.slice(from, to), startOffset);
    from = to;
  } while (from < changed.length);
  return merged;
}

/** Both lists are ascending and disjoint. */
function overlay(stored: readonly StateBatch[], changed: readonly StateBatch[], startOffset: number): StateBatch[] {
  const merged: StateBatch[] = [];
  let nextOffset = startOffset;
  const add = (batch: StateBatch, lastOffset: number) => {
    const firstOffset = Math.max(batch.firstOffset, nextOffset);
    if (firstOffset > lastOffset) return;
    nextOffset = lastOffset + 1;
    const { deliveryState, deliveryCount } = batch;
    const last = merged.at(-1);
    const continues =
      last?.lastOffset === firstOffset - 1 &&
      last.deliveryState === deliveryState &&
      last.deliveryCount === deliveryCount;
    if (continues) merged[merged.length - 1] = { ...last, lastOffset };
    else if (firstOffset === batch.firstOffset && lastOffset === batch.lastOffset) merged.push(batch);
    else merged.push({ firstOffset, lastOffset, deliveryState, deliveryCount });
  };
  let at = 0;
  for (const change of changed) {
    for (; at < stored.length; at++) {
      const batch = stored[at]!;
      add(batch, Math.min(batch.lastOffset, change.firstOffset - 1));
      // The rest of this batch may continue after the change.
      if (batch.lastOffset >= change.firstOffset) break;
    }
    add(change, change.lastOffset);
  }
  for (; at < stored.length; at++) add(stored[at]!, stored[at]!.lastOffset);
  return merged;
}
