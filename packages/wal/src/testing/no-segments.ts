import { WalError } from "../errors.ts";
import type { SegmentReplacing } from "../log/partition-log.ts";

/** Segment replacement for in-memory logs, which have no segments. */
export const NO_SEGMENTS: SegmentReplacing = {
  endOffset: Number.NEGATIVE_INFINITY,
  begin() {
    throw new WalError("segmentsChanged", "a log in memory has no segments");
  },
};
