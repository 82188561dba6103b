export type { DurableRaftLogOptions } from "./deprecated.ts";
export { LogRecovery } from "./log-recovery.ts";
export { type RaftEntries, type RaftFrame, RaftFrameReader } from "./raft-frames.ts";
export { DurableRaftLog, type OpenRaftLogOptions, type RaftLogEnd } from "./raft-log.ts";
export { RaftLogError } from "./raft-log-error.ts";
