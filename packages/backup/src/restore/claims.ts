/** What the restore of a cluster writes to its source before it depends on it: holds, and a range of schema ids. */
import type { Clock, Random } from "@chronik/broker";
import type { Task } from "@chronik/wal/internal";
import { backupAt, isPublished, timeText } from "../bucket/catalog.ts";
import { spanAt } from "../bucket/chain.ts";
import { rejected } from "../error.ts";
import { encodeNote, type SourceNote, withAncestor } from "../ownership/notes.ts";
import { ALLOW_HOLDS, describeRisk, protect } from "../ownership/protection.ts";
import { sourcesOfSpans } from "../ownership/sources.ts";
import { COMMAND_RETRY_MS } from "../settings.ts";
import { type RestorePlan, restoredPartitions } from "./plan.ts";
import { randomStart, reserveSchemaIds } from "./schema-ranges.ts";

export interface Claimant {
  /** The id of the new cluster. */
  readonly clusterId: string;
  /** The name of this machine. Null if nothing may be written to any backup, now or by the new cluster. */
  readonly host: string | null;
  readonly clock: Clock;
  readonly random: Random;
}

export interface RestoreClaims {
  /** The `backupNotes` of the new cluster. */
  readonly notes: ReadonlyMap<string, string>;
  /** The registry continues after this id. Undefined if the original has no registry. */
  readonly schemaId: number | undefined;
  /** The locations of the backups in which the new cluster has a hold. */
  readonly held: readonly string[];
  readonly warnings: readonly string[];
}

/** Throws if the point has expired, or if a hold is due and cannot be written. */
export function* claimRestore(plan: RestorePlan, { clusterId, host, clock, random }: Claimant): Task<RestoreClaims> {
  const { location: own } = plan.bucket;
  const { lineage } = plan.point.header;
  const bucket = plan.bucket.withRetries({ limitMs: COMMAND_RETRY_MS });
  const open = (location: string) => (location === own ? bucket : backupAt(bucket, location));
  const ancestors = withAncestor(own, lineage?.ancestors);
  const notes = new Map([encodeNote("ancestors", "", ancestors)]);
  const held: string[] = [];
  const warnings: string[] = [];
  const divisions = plan.topics.flatMap((topic) => restoredPartitions(plan, topic));
  const borrowed = divisions.flatMap((each) => each.borrowed?.spans ?? []).map((span) => spanAt(own, span));
  for (const [location, packRound] of sourcesOfSpans(borrowed)) {
    const round = location === own ? plan.name.round : lineage?.sources[location];
    const first: SourceNote = { clusterId, round, packRound, ...(host === null && { isReadOnly: true }) };
    const { note, risk } = yield* protect(open(location), first, host, clock.nowMs());
    if (risk?.remedy === ALLOW_HOLDS) {
      throw rejected(
        `${describeRisk(location, risk)}. Use credentials that may write below holds/, or remove the directory and add ` +
          "--download-tiered. If the original is gone, or to accept that it may delete them, add --read-only",
      );
    }
    notes.set(...encodeNote("source", location, note));
    if (note.hold !== undefined) held.push(location);
    if (risk !== null) warnings.push(describeRisk(location, risk));
  }
  if (borrowed.length > 0 && !(yield* isPublished(plan.bucket, plan.name))) {
    const advice = "remove the directory, and start again";
    throw rejected(`the restore point of ${timeText(plan.name.timeMs)} has just expired; ${advice}`);
  }
  const { highestSchemaId: highestId } = plan.image;
  if (highestId === undefined) return { notes, schemaId: undefined, held, warnings };
  const request = { clusterId, highestId, random };
  if (host === null) return { notes, schemaId: randomStart(request), held, warnings };
  const { start, problem } = yield* reserveSchemaIds(ancestors.map(open), request);
  if (problem !== null) warnings.push(`${RANDOM_SCHEMA_IDS}, because no range can be reserved everywhere: ${problem}`);
  return { notes, schemaId: start, held, warnings };
}

export const RANDOM_SCHEMA_IDS =
  "new schema ids continue at a random number, so it is unlikely but not impossible that another restore issues them too";
