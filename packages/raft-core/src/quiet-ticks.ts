import type { RaftCore } from "./core.ts";
import { NO_NODE } from "./entry.ts";

/** See `RawNode.quietTicks`. */
export function quietTicks(core: RaftCore): number {
  const { leading, options } = core;
  if (leading === undefined) {
    if (core.leader === NO_NODE || core.forwardedReads.count > 0) return 0;
    return Math.max(0, core.electionTimeoutTicks - core.electionElapsedTicks - 1);
  }
  if (leading.transferee !== NO_NODE) return 0;
  let dueTicks = options.heartbeatTicks - leading.heartbeatElapsedTicks;
  // The leader may step down once a peer has been silent for an election timeout.
  for (const { ticksSinceContact, departure } of leading.progress.values()) {
    if (departure !== undefined) return 0;
    dueTicks = Math.min(dueTicks, options.electionTimeoutTicks - ticksSinceContact);
  }
  return Math.max(0, dueTicks - 1);
}
