/**
 * The lower bound for a new block of producer ids (ADR 42).
 *
 * The counter in the metadata log goes back when all nodes are restored from a backup, and nothing in the restored data
 * shows it. A producer that kept running would then share its id with a new one, and the records of one of them would
 * be acknowledged and dropped as duplicates. Time does not go back with the data, so blocks start at the current time.
 */
import type { Random } from "../ports.ts";

/** One block per millisecond. Ids stay below 2^53 until the year 2255. */
const IDS_PER_MS = 1000;
/**
 * 2020-01-01. The corresponding id is far above any id that Apache Kafka issues, so imported logs cannot contain it.
 */
const PLAUSIBLE_FROM_MS = 1_577_836_800_000;
/** 2200-01-01. A later clock is ignored: following it could use up the remaining ids. */
const PLAUSIBLE_UNTIL_MS = 7_258_118_400_000;
/** Maximum number of ids skipped at random, equivalent to 72 minutes. */
const SKIP_MAX = 2 ** 32;

export interface FloorInput {
  /** Milliseconds since the Unix epoch, or null if the other nodes do not confirm this node's clock. */
  readonly nowMs: number | null;
  /** The counter in this node's metadata image. */
  readonly nextProducerId: number;
  /** Whether this is the first block of the process. Every rollback of the metadata restarts all nodes. */
  readonly isFirstBlock: boolean;
}

/**
 * Returns the lowest id at which the next block may start.
 *
 * If the clock is unusable or behind the counter, time cannot separate this history from one that was lost. The first
 * block then skips a random number of ids. The skip is at most the counter's lead over the clock, so that ordinary
 * clock skew between nodes does not push the counter far into the future.
 */
export function producerIdFloor(input: FloorInput, random: Pick<Random, "below">): number {
  const { nowMs, nextProducerId, isFirstBlock } = input;
  const isPlausible = nowMs !== null && nowMs >= PLAUSIBLE_FROM_MS && nowMs < PLAUSIBLE_UNTIL_MS;
  const byClock = isPlausible ? Math.floor(nowMs) * IDS_PER_MS : 0;
  const floor = Math.max(byClock, nextProducerId, PLAUSIBLE_FROM_MS * IDS_PER_MS);
  if (floor === byClock || !isFirstBlock) return floor;
  return floor + random.below(Math.min(floor - byClock, SKIP_MAX));
}
