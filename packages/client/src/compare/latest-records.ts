/**
 * Compares two logs that were compacted at different times: each key must have its latest value at the same offset in
 * both, and a tombstone equals an absent key. The caller has checked that records at the same offset are equal.
 *
 * To bound the memory, the keys are divided into shards by their digests, and the logs are read once per shard.
 */
import { hash } from "node:crypto";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { type LogRange, readChunks, recordsOf } from "./committed-log.ts";
import { type Both, onSide, SIDES, type Side } from "./comparison.ts";

/** A key takes about 150 bytes. */
const KEYS_MAX = 1_000_000;
const ABSENT = -1;

export interface CompactedLogs {
  readonly ranges: Both<LogRange>;
  /** Whether retention has removed this record from the opposite log. */
  isExpired(side: Side, record: DecodedRecord): boolean;
  /** Returns what has been appended to each log since the end of its range. */
  findAppended(): Promise<Both<LogRange>>;
}

/** The keys whose digest leaves this remainder. */
interface Shard {
  readonly modulus: number;
  readonly remainder: number;
}

/** Returns the lowest offset with the latest value of a key in only one log, or null if the logs agree. */
export async function findDifferingKey(
  logs: CompactedLogs,
  keysMax: number = KEYS_MAX,
): Promise<{ readonly side: Side; readonly offset: number } | null> {
  let lowest: { readonly side: Side; readonly offset: number } | null = null;
  const shards: Shard[] = [{ modulus: 1, remainder: 0 }];
  while (shards.length > 0) {
    for (const offsets of (await readDifferingKeys(logs, shards, keysMax)).values()) {
      for (const side of SIDES) {
        const offset = offsets[side];
        if (offset !== ABSENT && (lowest === null || offset < lowest.offset)) lowest = { side, offset };
      }
    }
  }
  return lowest;
}

/** Takes a shard from the list, and returns its keys that differ. Puts half of it back whenever it is too large. */
async function readDifferingKeys(
  logs: CompactedLogs,
  shards: Shard[],
  keysMax: number,
): Promise<Map<string, Record<Side, number>>> {
  let shard = shards.pop()!;
  const latest = new Map<string, Record<Side, number>>();
  const split = (): void => {
    const { modulus, remainder } = shard;
    shard = { modulus: 2 * modulus, remainder };
    shards.push({ modulus: 2 * modulus, remainder: remainder + modulus });
    for (const digest of latest.keys()) if (!isInShard(digest, shard)) latest.delete(digest);
  };
  await forEachKey(logs.ranges, (side, digest, record) => {
    if (!isInShard(digest, shard)) return;
    const offsets = latest.getOrInsertComputed(digest, () => ({ first: ABSENT, other: ABSENT }));
    offsets[side] = record.value === null || logs.isExpired(side, record) ? ABSENT : record.offset;
    if (latest.size > keysMax) split();
  });
  for (const [digest, { first, other }] of latest) if (first === other) latest.delete(digest);
  // A record that was appended after the range allows compaction to remove the latest one within it.
  if (latest.size > 0) await forEachKey(await logs.findAppended(), (_side, digest) => latest.delete(digest));
  return latest;
}

async function forEachKey(
  ranges: Both<LogRange>,
  visit: (side: Side, digest: string, record: DecodedRecord) => void,
): Promise<void> {
  const read = async (side: Side): Promise<void> => {
    for await (const chunk of readChunks(ranges[side])) {
      for (const batch of chunk.batches) {
        for (const record of recordsOf(batch, chunk)) {
          if (record.key !== null) visit(side, hash("sha256", record.key, "binary"), record);
        }
      }
    }
  };
  for (const side of SIDES) await onSide(side, read(side));
}

function isInShard(digest: string, { modulus, remainder }: Shard): boolean {
  const bits = digest.charCodeAt(0) | (digest.charCodeAt(1) << 8) | (digest.charCodeAt(2) << 16);
  return bits % modulus === remainder;
}
