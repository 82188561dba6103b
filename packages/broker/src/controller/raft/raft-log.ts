import { LogMirror } from "@chronik/raft-core";
import { DurableRaftLog, type OpenRaftLogOptions } from "@chronik/wal/raft";

/** Opens the Raft log and reads it into memory; see {@link DurableRaftLog.open}. */
export function openRaftLog(options: Omit<OpenRaftLogOptions, "mirror">): DurableRaftLog {
  return DurableRaftLog.open({ ...options, mirror: new LogMirror() });
}
