import { outsideGaps } from "@chronik/kafka-protocol/internal";
import type { ShareGroupSettings } from "../../config/index.ts";
import type { Partition } from "../../partitions/index.ts";
import { DELIVERY_STATES, type StateBatch } from "../ports.ts";
import { isComplete } from "./record-ranges.ts";
import { type SessionlessRequest, withLoaded, withSummary } from "./with-loaded.ts";

/** Returns the ranges that are not complete, or an error code. It does not give a new group a start offset. */
export function listUnfinished(request: SessionlessRequest, done: (result: StateBatch[] | number) => void): void {
  const { ports, key, partition } = request;
  withSummary(request, (summary) => {
    if (typeof summary === "number") return done(summary);
    if (summary === null || summary.startOffset < 0)
      return done(unfinishedWithoutState(ports.settings(key), partition));
    withLoaded(request, (shared) =>
      done(typeof shared === "number" ? shared : clip(shared.ranges.all, shared.ranges.endOffset, partition)),
    );
  });
}

/** Returns the unfinished records of a group that has not read the partition. */
export function unfinishedWithoutState(
  { offsetReset }: Pick<ShareGroupSettings, "offsetReset">,
  partition: Partition,
): StateBatch[] {
  return offsetReset === "latest" ? [] : clip([], 0, partition);
}

/** Adds the records from `endOffset` on, and leaves out those that are complete, deleted or in a gap. */
function clip(
  ranges: readonly StateBatch[],
  endOffset: number,
  { startOffset, highWatermark, image }: Partition,
): StateBatch[] {
  const { available } = DELIVERY_STATES;
  const rest = { firstOffset: endOffset, lastOffset: highWatermark - 1, deliveryState: available, deliveryCount: 0 };
  return [...ranges, rest]
    .filter((range) => !isComplete(range))
    .flatMap(({ firstOffset, lastOffset, deliveryState, deliveryCount }) =>
      outsideGaps(image.restoreGaps, Math.max(firstOffset, startOffset), lastOffset + 1).map((part) => {
        return { firstOffset: part.firstOffset, lastOffset: part.endOffset - 1, deliveryState, deliveryCount };
      }),
    );
}
