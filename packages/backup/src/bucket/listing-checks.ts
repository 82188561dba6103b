/** A restore chooses its point from a listing, so a store that omits the newest ones would make it go back in time. */
import { sleep, type Task } from "@chronik/wal/internal";
import { rejected } from "../error.ts";
import { type Bucket, DATA, ROUND_DIGITS, roundOfDataKey } from "./bucket.ts";
import { listPoints, type PointName, pointKey, timeText } from "./catalog.ts";

const FIRST_PAUSE_MS = 100;

/** Throws unless a published point appears within about `limitMs` in the listing that a restore would read. */
export function* requireListed(bucket: Bucket, point: PointName, limitMs: number): Task {
  for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs *= 2) {
    if ((yield* listPoints(bucket)).some(({ object }) => object === point.object)) return;
    if (2 * pauseMs > limitMs) break;
    yield* sleep(pauseMs);
  }
  throw rejected(
    `the store has accepted ${bucket.urlOf(pointKey(point))}, but does not list it, so a restore would not find it; ` +
      "turn off any cache of listings in the server or a proxy",
  );
}

/**
 * Describes the problem if the store has objects that prove a later point than it lists. A round uploads only after the
 * point before it was published, so the round that follows the last point is the last that can have objects.
 *
 * @param chosen Any listed point.
 */
export function* unlistedPointsProblem(bucket: Bucket, chosen: PointName): Task<string | null> {
  const last = (yield* listPoints(bucket, chosen.round)).at(-1) ?? chosen;
  const after = DATA + String(last.round + 2).padStart(ROUND_DIGITS, "0");
  const [key = ""] = yield* bucket.list(DATA, { after, limit: 1 });
  // A cluster that is still running may have published further points meanwhile.
  if (roundOfDataKey(key) === null || (yield* listPoints(bucket, last.round + 1)).length > 0) return null;
  return (
    `the store lists no restore point after ${timeText(last.timeMs)}, but has objects of later ones; wait until its ` +
    `listing or its copy is complete, or put the missing objects back in ${bucket.urlOf("points/")}`
  );
}
