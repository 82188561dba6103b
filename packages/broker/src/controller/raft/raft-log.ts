import { LogMirror } from "@chronik/raft-core";
import { DurableRaftLog, type OpenRaftLogOptions } from "@chronik/wal/raft";

/** Opens the Raft log and reads it into memory; see {@link DurableRaftLog.open}. */
export function openRaftLog(options: Omit<OpenRaftLogOptions, "mirror" | "endFile">): DurableRaftLog {
  // A node records the end of this log in its `memory` file, and can recover from a lost tail.
  return DurableRaftLog.open({ ...options, endFile: null, mirror: new LogMirror() });
}
