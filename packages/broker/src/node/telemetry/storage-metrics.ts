import type { DiskVolume, Wal } from "@chronik/wal";
import type { DiskStall } from "../../controller/index.ts";
import { gauge, type Metric } from "../../metrics/index.ts";

export interface StorageSource {
  /** Undefined while the node has not started. */
  wal(): Wal | undefined;
  stall(): DiskStall | null;
  /** Undefined if it cannot be determined. */
  volume(): DiskVolume | undefined;
  /** Whether free space is low. Undefined while the node has not started. */
  isLow(): boolean | undefined;
}

export function storageMetrics({ wal, stall, volume, isLow }: StorageSource): readonly Metric[] {
  return [
    gauge("chronik_disk_full", "1 while this node rejects records because its disk is full", () => {
      const opened = wal();
      return opened && Number(opened.diskFull);
    }),
    {
      name: "chronik_disk_stalled",
      type: "gauge",
      help: "1 from when writes to a directory have stalled until the node has recovered, and otherwise 0",
      labels: ["directory"],
      samples() {
        const current = stall();
        return [{ labels: { directory: current?.directory ?? "" }, value: Number(current !== null) }];
      },
    },
    gauge("chronik_disk_low", "1 after free disk space has fallen below disk.free.warning.percent", () => {
      const low = isLow();
      return low === undefined ? undefined : Number(low);
    }),
    gauge(
      "chronik_disk_size_bytes",
      "Size of the file system that holds the data directory",
      () => volume()?.totalBytes,
    ),
    gauge(
      "chronik_disk_usable_bytes",
      "Free space on the file system that holds the data directory",
      () => volume()?.usableBytes,
    ),
    gauge("chronik_journal_size_bytes", "Size of the journal in bytes", () => wal()?.stats().journalBytes),
    gauge(
      "chronik_journal_pending_bytes",
      "Journal bytes waiting to be written to disk",
      () => wal()?.stats().journalPendingBytes,
    ),
  ];
}
