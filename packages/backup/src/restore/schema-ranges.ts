/**
 * Gives a restored cluster schema ids that no other cluster issues. A distance that is computed from the point or the
 * time cannot separate two restores, since neither knows of the other.
 *
 * A restore reserves a range with an object under `schema-ids/` in its source, and in the backups from which that
 * descends, so any two related restores meet in one of them. It writes first and lists afterward: of two that choose
 * the same range, at least one sees the other, and chooses again.
 */
import type { Random } from "@chronik/broker";
import type { Task } from "@chronik/wal/internal";
import { announce } from "../bucket/announce.ts";
import type { Bucket } from "../bucket/bucket.ts";
import { clusterName, hasPoints } from "../bucket/catalog.ts";
import { BackupError, rejected } from "../error.ts";
import { attempt } from "../task-errors.ts";

const RANGES = "schema-ids/";
const RANGE_KEY = /^schema-ids\/(\d{10})\.([\w-]+)$/;
/** It has room for two quorum recoveries, and lasts for 22 years of daily restores. */
export const RANGE_IDS = 250_000;
/** The ids below are left to the original, which may still be running. */
const FIRST_RESERVED_ID = 100_000_000;
/**
 * Where random ranges start, unless the source's ids are already near the end. The first 400 reservations are below, so
 * they meet none. The ids above are left to later generations, because ids only grow.
 */
const RANDOM_IDS = { first: 200_000_000, last: 1_600_000_000 };
const LAST_START = 2 ** 31 - 1 - RANGE_IDS;
const TIES_MAX = 10;

export interface SchemaRange {
  /** The registry continues after this id. */
  readonly start: number;
  /** Why the range was chosen at random, so that another restore may have it too. Null if it cannot. */
  readonly problem: string | null;
}

export interface RangeRequest {
  readonly clusterId: string;
  /** The highest id that the source knows. */
  readonly highestId: number;
  readonly random: Random;
}

/** A failure of a store is not thrown. The range is then random, and is reserved in the other backups. */
export function* reserveSchemaIds(backups: readonly Bucket[], request: RangeRequest): Task<SchemaRange> {
  const { highestId, random } = request;
  const name = clusterName(request.clusterId);
  const floor = Math.max(FIRST_RESERVED_ID, highestId + RANGE_IDS);
  const taken = new Set<number>();
  const usable = new Set(backups);
  const problems: string[] = [];
  /** Notes the others' ranges that a listing of each backup shows. */
  function* visitAll(list: (backup: Bucket) => Task<string[]>): Task {
    for (const backup of usable) {
      const keys = yield* attempt(list(backup));
      if (keys instanceof BackupError) {
        problems.push(keys.message);
        usable.delete(backup);
        continue;
      }
      for (const match of keys.map((key) => RANGE_KEY.exec(key))) {
        if (match !== null && match[2] !== name) taken.add(Number(match[1]));
      }
    }
  }
  yield* visitAll(listRanges);
  for (let ties = 0; ties < TIES_MAX;) {
    const isRandom = problems.length > 0;
    // Both sides of a tie may choose again, and must not meet at the next range.
    const from = isRandom ? randomStart(request) : floor + random.below(4 ** ties) * RANGE_IDS;
    const start = firstFree(from, taken);
    if (start > LAST_START) break;
    const key = `${RANGES}${String(start).padStart(10, "0")}.${name}`;
    yield* visitAll((backup) => announce(backup, key, "A restored cluster issues these schema ids. Keep this object."));
    if (firstFree(start, taken) !== start) ties++;
    else if (isRandom || problems.length === 0) return { start, problem: problems[0] ?? null };
  }
  return { start: randomStart(request), problem: problems[0] ?? "no free range was found" };
}

/**
 * Any id can be the start, so two clusters collide only if the ids that they really issue overlap. If they issue `a`
 * and `b` ids, the probability is `a + b` divided by the number of possible starts.
 */
export function randomStart({ highestId, random }: RangeRequest): number {
  const floor = Math.max(RANDOM_IDS.first, highestId + RANGE_IDS);
  if (floor >= LAST_START) return Math.max(highestId, LAST_START);
  // A later generation leaves half of the remaining ids to the clusters that are restored from it.
  return floor + random.below(Math.max(RANDOM_IDS.last - floor, Math.ceil((LAST_START - floor) / 2)));
}

function* listRanges(backup: Bucket): Task<string[]> {
  if (!(yield* hasPoints(backup))) throw rejected(`there is no backup at ${backup.location}`);
  return yield* backup.list(RANGES);
}

function firstFree(from: number, taken: ReadonlySet<number>): number {
  let start = from;
  for (const other of [...taken].sort((one, another) => one - another)) {
    if (Math.abs(other - start) < RANGE_IDS) start = other + RANGE_IDS;
  }
  return start;
}
