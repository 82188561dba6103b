import { LogMirror } from "@chronik/raft-core";
import type { Disk } from "@chronik/wal";
import { inspectJournal } from "@chronik/wal/inspect";
import { LogRecovery } from "@chronik/wal/internal";

import { checkName } from "../checks.ts";
import { checkDisk } from "./check-arguments.ts";

/**
 * Reads the Raft log of a stopped node without changing it.
 *
 * @throws CorruptionError if the journal is corrupt.
 * @throws RaftLogError if its contents are invalid.
 */
export function storedRaftLog(disk: Disk, dataDir: string, name = "raft"): LogMirror {
  checkDisk(disk, "disk");
  checkName(dataDir, "dataDir");
  const recovery = new LogRecovery(new LogMirror());
  const { damage } = inspectJournal(
    { disk, directory: `${dataDir}/${name}` },
    {
      frame: (frame) => {
        if (frame.control === null) recovery.take(frame);
      },
    },
  );
  if (damage) throw damage;
  return recovery.finish();
}
