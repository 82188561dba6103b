/**
 * The Raft log's journal holds a frame with a valid checksum but invalid contents, written by another program or a
 * newer Chronik. The node must not join the quorum, because it cannot know what it has promised.
 */
export class RaftLogError extends Error {
  override readonly name = "RaftLogError";
  readonly code = "RAFT_LOG_CORRUPT";
  readonly retriable = false;
}
