/** A point that was stored while a restored cluster was still copying its tiered records needs the earlier backup. */
import type { Task } from "@chronik/wal/internal";
import { type Bucket, sourceOfObject } from "../bucket/bucket.ts";
import type { Chain, Span } from "../bucket/chain.ts";
import { rejected } from "../error.ts";

/** Tells for each other backup that some spans refer to whether the store has any of its objects. */
function* checkSources(bucket: Bucket, spans: readonly Span[]): Task<Map<string, boolean>> {
  const found = new Map<string, boolean>();
  for (const [source, object] of new Map(spans.map(({ object }) => [sourceOfObject(object), object]))) {
    if (source !== null) found.set(source, (yield* bucket.homeOf(object).list("", { limit: 1 })).length > 0);
  }
  return found;
}

/**
 * Returns the URLs of the other backups that the chains need, each with whether it is present. Throws if one is absent,
 * unless that is allowed.
 */
export function* requireSources(
  bucket: Bucket,
  chains: readonly Chain[],
  allowsAbsent: boolean,
): Task<Map<string, boolean>> {
  const spans = chains.flatMap((chain) => chain.spans);
  const sources = yield* checkSources(bucket, spans);
  const [absent] = [...sources].find(([, isPresent]) => !isPresent) ?? [];
  if (absent === undefined || allowsAbsent) return sources;
  throw rejected(
    `the restore point needs tiered records from an earlier backup, but there is none at ${absent}; make it ` +
      "reachable, or use a point from after those records were copied. To restore without them, chronik restore " +
      "accepts --allow-partial",
  );
}
