/** The peer requests about stalled disks. A node needs no write to send or handle them. */

import { array, bool, bytes, int32, int64, string } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { NO_BODY, peerMessage, peerRequest } from "../../peers/index.ts";

/** What a node sends to the controller several times per second, while its disk is slow or is recorded as stalled. */
export interface StallReport {
  readonly nodeId: NodeId;
  readonly incarnation: string;
  readonly isStalled: boolean;
  /** Whether the disk has been healthy for the whole hold period. */
  readonly mayReturn: boolean;
  /** The node's Raft term and commit index. Neither need be durable. */
  readonly term: number;
  readonly commit: number;
  /** Its proposals since the last report. Raft does not send them while the node's term is not durable. */
  readonly proposals: readonly { readonly data: Uint8Array }[];
}

export const STALL_REPORT = peerRequest(
  "stallReport",
  peerMessage("StallReport", {
    nodeId: int32(),
    incarnation: string(),
    isStalled: bool(),
    mayReturn: bool(),
    term: int64(),
    commit: int64(),
    proposals: array({ of: { data: bytes() } }),
  }),
  NO_BODY,
);

/** The controller asks a node to make a durable write now; see `DiskMonitor.confirmWritable`. */
export const DISK_PROBE = peerRequest("diskProbe", NO_BODY, peerMessage("DiskProbeResponse", { isWritable: bool() }));
