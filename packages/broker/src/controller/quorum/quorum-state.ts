import type { NodeId, Status } from "@chronik/raft-core";
import { TICK_MS } from "../raft/raft-ticker.ts";

/** Replication progress of the metadata quorum, as seen by its leader. */
export interface QuorumState {
  readonly leader: NodeId;
  readonly term: number;
  /** A Kafka-style offset: the index of the last entry plus one. */
  readonly highWatermark: number;
  readonly members: readonly MemberState[];
}

export interface MemberState {
  readonly nodeId: NodeId;
  readonly logEndOffset: number;
  /** Wall-clock time of the last contact; −1 if there was none since this leader's election. */
  readonly lastHeardMs: number;
  /** The same time if the member has the whole log; otherwise −1. */
  readonly lastCaughtUpMs: number;
}

/** Derives the state from a leader's Raft status. `nowMs` is wall-clock time. */
export function quorumStateOf(raft: Status, nowMs: number): QuorumState {
  const own = { nodeId: raft.id, logEndOffset: raft.lastIndex + 1, lastHeardMs: nowMs, lastCaughtUpMs: nowMs };
  const others = Array.from(raft.peers, ([nodeId, { match, ticksSinceContact }]): MemberState => {
    const lastHeardMs = match === 0 ? -1 : Math.round(nowMs - ticksSinceContact * TICK_MS);
    const lastCaughtUpMs = match >= raft.lastIndex ? lastHeardMs : -1;
    return { nodeId, logEndOffset: match + 1, lastHeardMs, lastCaughtUpMs };
  });
  const members = [own, ...others].sort((a, b) => a.nodeId - b.nodeId);
  return { leader: raft.id, term: raft.term, highWatermark: raft.commit + 1, members };
}
