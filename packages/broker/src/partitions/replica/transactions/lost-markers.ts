/*
 * The results of transactions whose markers `chronik log repair` has truncated. A coordinator that has restarted may
 * not know them, and the repair cannot append the markers itself: other replicas may have different records at those
 * offsets in the same leader epoch.
 *
 * The file has a line with the CRC-32C of the rest, and then one line per transaction. An offset and a leader epoch
 * identify a batch for good, so a line never becomes wrong, and none is removed.
 *
 * While the file is unreadable or corrupt, the transactions that were open at an unclean election stay blocked. If the
 * operator deletes it, the node asks the coordinators instead.
 */
import type { Disk, PartitionKey } from "@chronik/wal";
import { asciiBytes, asciiText, readFile, replaceFile, withChecksum, withoutChecksum } from "@chronik/wal/internal";
import type { LogPosition } from "./in-doubt-transactions.ts";

const FILE = "lost-markers";
const LINES = /^([0-9a-f]{32}) (\d+) (\d+) (\d+) (\d+) (commit|abort)\n/gm;

/** The position is that of a batch of the transaction. */
export interface LostMarker extends PartitionKey, LogPosition {
  readonly producerId: number;
  readonly result: "commit" | "abort";
}

/** @throws Error naming the file, if it is unreadable or corrupt. */
export function readLostMarkers(disk: Disk, dataDir: string): LostMarker[] {
  const path = `${dataDir}/${FILE}`;
  if (!disk.exists(path)) return [];
  return Array.from(readLines(disk, path).matchAll(LINES), ([, topicId, ...fields]) => {
    const [partition, producerId, offset, leaderEpoch] = fields.map(Number) as [number, number, number, number];
    const result = fields[4] as LostMarker["result"];
    return { topicId: topicId!, partition, producerId, offset, leaderEpoch, result };
  });
}

/** Adds to the file atomically. The caller must sync the directory. */
export function addLostMarkers(
  disk: Disk,
  dataDir: string,
  markers: readonly LostMarker[],
  done: (error: Error | null) => void,
): void {
  const lines = [...readLostMarkers(disk, dataDir), ...markers].map(
    ({ topicId, partition, producerId, offset, leaderEpoch, result }) =>
      `${topicId} ${partition} ${producerId} ${offset} ${leaderEpoch} ${result}\n`,
  );
  const bytes = asciiBytes(withChecksum([...new Set(lines)].join("")));
  const to = `${dataDir}/${FILE}`;
  replaceFile(disk, { through: `${to}.tmp`, to, ready: false }, bytes, done);
}

function readLines(disk: Disk, path: string): string {
  let text: string;
  try {
    text = asciiText(readFile(disk, path));
  } catch (cause) {
    throw new Error(`${path} is unreadable: ${(cause as Error).message}`, { cause });
  }
  const lines = withoutChecksum(text);
  if (lines === null) throw new Error(`${path} is corrupt`);
  return lines;
}
