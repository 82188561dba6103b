import { NO_MEMBERS } from "./configuration.ts";
import type { RaftCore } from "./core.ts";
import { withoutData } from "./witness.ts";

/*
 * Log compaction (section 7).
 *
 * A follower that is sent a snapshot needs the entries after it. If the leader discarded them during the transfer, the
 * follower would need the next snapshot as soon as it had installed this one, and might never catch up. The leader
 * therefore keeps them until the follower has them, up to `catchUpBytesMax`.
 */

/** A follower may be silent while it restores a snapshot. After this many election timeouts, it counts as down. */
const SILENT_TIMEOUTS_MAX = 30;
/** Approximate memory of an entry without its payload, so that small entries count toward a limit too. */
const ENTRY_OVERHEAD_BYTES = 200;

/** See `RawNode.compact`. */
export function compact(core: RaftCore, data: Uint8Array, keepFrom: number | undefined, index: number): boolean {
  if (index <= (core.log.snapshot?.index ?? 0) || index > core.log.writtenIndex) return false;
  // A snapshot must include the configuration, which a joining node may not have received yet.
  if (core.history.at(index) === NO_MEMBERS) return false;
  const configuration = core.history.encodedAt(index);
  const taken = { index, term: core.log.term(index)!, configuration, data };
  const snapshot = core.options.witness ? withoutData(taken) : taken;
  const wanted = Math.max(core.log.firstIndex, Math.min(keepFrom ?? index + 1, index + 1));
  core.log.compact({ snapshot, keepFrom: keepForCatchUp(core, wanted) });
  core.history.compact(index);
  return true;
}

/** Returns the lowest index, not below `from`, from which the entries before `to` fit in `bytesMax` of memory. */
export function firstIndexWithin(core: RaftCore, range: { from: number; to: number; bytesMax: number }): number {
  const from = Math.max(range.from, core.log.firstIndex);
  const entries = core.log.entries({ from, to: range.to, bytesMax: Number.POSITIVE_INFINITY });
  let bytes = 0;
  for (let at = entries.length - 1; at >= 0; at--) {
    bytes += entries[at]!.data.length + ENTRY_OVERHEAD_BYTES;
    if (bytes > range.bytesMax) return from + at + 1;
  }
  return from;
}

/** Lowers `wanted` to the first entry that a follower needs after its snapshot, or to learn of its removal. */
function keepForCatchUp(core: RaftCore, wanted: number): number {
  const { electionTimeoutTicks, catchUpBytesMax: bytesMax } = core.options;
  let keepFrom = wanted;
  for (const progress of core.leading?.progress.values() ?? []) {
    if (!progress.isCatchingUp && progress.departure === undefined) continue;
    const from = (progress.transfer?.snapshot.index ?? progress.match) + 1;
    if (from >= wanted) progress.isCatchingUp = progress.transfer !== undefined;
    else if (progress.ticksSinceContact >= SILENT_TIMEOUTS_MAX * electionTimeoutTicks) {
      // It starts with the current snapshot when it returns.
      progress.becomeProbe();
      progress.isCatchingUp = false;
    } else if (firstIndexWithin(core, { from, to: wanted, bytesMax }) === from) keepFrom = Math.min(keepFrom, from);
  }
  return keepFrom;
}
