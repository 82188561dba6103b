/** A durable log for `@chronik/raft-core`. */

export { DurableRaftLog, type OpenRaftLogOptions, type RaftLogEnd } from "./raft-log.ts";
export { RaftLogError } from "./raft-log-error.ts";
