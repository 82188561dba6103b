import { entriesIn, entryFraming } from "../src/entries.ts";
import type { PartitionLog } from "../src/log/partition-log.ts";
import { EntryLog } from "../src/nodejs/entry-log.ts";
import { LogChanges } from "../src/nodejs/log-changes.ts";
import type { SimDisk } from "../src/testing/sim-disk.ts";
import type { SimScheduler } from "../src/testing/sim-scheduler.ts";
import { Wal } from "../src/wal.ts";
import type { WalOptions } from "../src/wal-options.ts";
import { SMALL, WAL_DIRECTORY } from "./wal-rig.ts";

export const KEY = { topicId: "0".repeat(32), partition: 0 };

/** Assembles an `EntryLog` on a simulated disk, as `openLog` does on a real one. */
export function simEntryLog(
  { disk, scheduler }: { readonly disk: SimDisk; readonly scheduler: SimScheduler },
  options: Partial<WalOptions> = SMALL,
): { entryLog: EntryLog; log: PartitionLog; wal: Wal } {
  const changes = new LogChanges();
  const wal = Wal.open({
    disk,
    directory: WAL_DIRECTORY,
    framing: entryFraming,
    timers: scheduler.timers,
    defer: scheduler.defer,
    wallClock: scheduler,
    options,
    onFailure: () => changes.notify(),
    onPartitionFault: () => changes.notify(),
  });
  const log = wal.partition(KEY) ?? wal.createPartition({ ...KEY, topic: "log" });
  return { entryLog: new EntryLog({ wal, log, changes }), log, wal };
}

export function textOf({ bytes }: { readonly bytes: Uint8Array }): string {
  return new TextDecoder().decode(bytes);
}

/** Reads all readable entries synchronously. */
export function storedTexts(log: PartitionLog): string[] {
  const texts: string[] = [];
  for (;;) {
    const entries = [...entriesIn(log.read({ offset: log.logStartOffset + texts.length, bytesMax: 4096 }))];
    if (entries.length === 0) return texts;
    texts.push(...entries.map(textOf));
  }
}
