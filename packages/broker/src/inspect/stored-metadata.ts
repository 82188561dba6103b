import { LogMirror } from "@chronik/raft-core";
import type { Disk } from "@chronik/wal";
import { inspectJournal } from "@chronik/wal/inspect";
import { LogRecovery } from "@chronik/wal/raft";
import type { MetadataImage } from "../metadata/index.ts";
import { METADATA_RULES, MetadataLog } from "../metadata/index.ts";

const UNSUPPORTED = () => {
  throw new Error("read-only metadata cannot propose commands");
};

/**
 * Reads the Raft log of a stopped node without changing it.
 *
 * @throws CorruptionError if the journal is corrupt.
 * @throws RaftLogError if its contents are invalid.
 */
export function storedRaftLog(disk: Disk, dataDir: string): LogMirror {
  const recovery = new LogRecovery(new LogMirror());
  const { damage } = inspectJournal(
    { disk, directory: `${dataDir}/raft` },
    {
      frame: (frame) => {
        if (frame.control === null) recovery.take(frame);
      },
    },
  );
  if (damage) throw damage;
  return recovery.finish();
}

/**
 * Yields the image at the known commit index and after each later entry. The later ones may or may not be committed.
 *
 * @throws MetadataError if an entry is invalid.
 */
export function* storedImages(log: LogMirror): Generator<MetadataImage, void> {
  const metadata = new MetadataLog({
    nodeId: 0,
    incarnation: "",
    sink: { propose: UNSUPPORTED },
    timers: { set: UNSUPPORTED, defer: () => {} },
    rules: METADATA_RULES,
  });
  const currentImage = () => {
    metadata.flush();
    return metadata.image;
  };
  const snapshot = log.snapshot();
  if (snapshot && snapshot.data.length > 0) metadata.restore(snapshot.data);
  const from = Math.max(log.firstIndex(), (snapshot?.index ?? 0) + 1);
  const { commit } = log.hardState();
  if (from > commit) yield currentImage();
  const range = { from, to: log.lastIndex() + 1, bytesMax: Number.POSITIVE_INFINITY };
  for (const entry of log.entries(range)) {
    if (entry.kind === "command") metadata.apply(entry);
    if (entry.index >= commit) yield currentImage();
  }
}
