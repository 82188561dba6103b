import { inspectJournal } from "../src/inspect/journal.ts";
import { inspectLog, type LogFinding } from "../src/inspect/log.ts";
import { inspectWal, type StoredWal } from "../src/inspect/wal-directory.ts";
import type { SimDisk } from "../src/testing/sim-disk.ts";
import type { Wal } from "../src/wal.ts";
import { framing } from "./kafka-batch.ts";
import { WAL_DIRECTORY } from "./wal-rig.ts";

/** Returns the findings of all logs. */
export function findingsOf(disk: SimDisk, stored: StoredWal): LogFinding[] {
  const findings: LogFinding[] = [];
  const finding = (found: LogFinding) => findings.push(found);
  for (const log of stored.logs) inspectLog({ disk, framing, directory: log.folder, stored: log }, { finding });
  return findings;
}

/** Inspects an intact WAL. Throws if corruption is reported or the inspection changes the disk. */
export function inspectIntact(disk: SimDisk): StoredWal {
  const before = disk.operations;
  const stored = inspectWal(disk, WAL_DIRECTORY, framing);
  const corruption = findingsOf(disk, stored).filter(({ severity }) => severity === "damage");
  const journal = inspectJournal({ disk, directory: `${WAL_DIRECTORY}/journal`, from: stored.replayFrom });
  if (stored.damage) throw stored.damage;
  if (journal.damage) throw journal.damage;
  if (corruption.length > 0) throw new Error(`corruption reported in an intact WAL: ${JSON.stringify(corruption)}`);
  if (disk.operations !== before) throw new Error("an inspection changed the disk");
  return stored;
}

/** Throws if recovery finds different logs than the inspection predicted. */
export function requirePredicted(stored: StoredWal, wal: Wal): void {
  const text = (log: { topicId: string; partition: number; logStartOffset: number; logEndOffset: number }) =>
    `${log.topicId}/${log.partition} [${log.logStartOffset}, ${log.logEndOffset})`;
  const predicted = stored.logs.map(text).sort().join("\n");
  const found = [...wal.partitions()].map(text).sort().join("\n");
  if (predicted !== found) throw new Error(`the inspection predicted\n${predicted}\nbut recovery found\n${found}`);
}
