import { nodeClock } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { nodeDisk as disk, nodeTimers as timers } from "@chronik/wal/node";
import { ImportRejectedError } from "../import-rejected-error.ts";
import type { ImportPlan } from "../plan/plan-import.ts";
import { FilePlacer } from "./file-placer.ts";
import { type ImportedLogs, importLogs } from "./import-logs.ts";
import { syncTree } from "./sync-tree.ts";

export type ImportResult = ImportedLogs & Pick<FilePlacer, "sharedBytes" | "copiedBytes">;

const PROGRESS_INTERVAL_MS = 10_000;

/**
 * Writes the logs and the metadata into `plan.path`, which must be an empty directory. The caller locks it, writes its
 * `meta.properties` afterwards, and empties it if the import fails.
 *
 * @param onProgress Receives a message at intervals during a long import.
 * @throws ImportRejectedError, or the file system's error.
 */
export async function writeImport(plan: ImportPlan, onProgress: (message: string) => void): Promise<ImportResult> {
  const { source, coordinators, path: dataDir, links, options } = plan;
  const placer = new FilePlacer(dataDir, { links });
  if (!placer.clones) requireFreeSpace(plan);
  const onRead = progressReporter(plan.totalBytes, onProgress);
  const acceptLoss = options.acceptLoss === true;
  const imported = await importLogs(source, { dataDir, placer, acceptLoss, coordinators, onRead });
  await syncTree(dataDir);
  await new Promise<void>((done, failed) => {
    const target = { disk, dataDir, timers, clock: nodeClock };
    plan.cluster.metadata.complete(target, imported.logs, (error) => (error ? failed(error) : done()));
  });
  return { ...imported, sharedBytes: placer.sharedBytes, copiedBytes: placer.copiedBytes };
}

function requireFreeSpace({ copiedBytesMax, freeBytes, path }: ImportPlan): void {
  if (copiedBytesMax <= freeBytes) return;
  throw new ImportRejectedError(
    `up to ${formatBytes(copiedBytesMax)} must be copied, but only ${formatBytes(freeBytes)} is free for ${path}: ` +
      "free some space, or choose a directory on another disk with --data",
  );
}

function progressReporter(totalBytes: number, report: (message: string) => void): (bytes: number) => void {
  let readBytes = 0;
  let reportedMs = nodeClock.monotonicMs();
  return (bytes) => {
    readBytes += bytes;
    const nowMs = nodeClock.monotonicMs();
    if (nowMs - reportedMs < PROGRESS_INTERVAL_MS) return;
    reportedMs = nowMs;
    report(`read ${formatBytes(readBytes)} of ${formatBytes(totalBytes)}`);
  };
}
