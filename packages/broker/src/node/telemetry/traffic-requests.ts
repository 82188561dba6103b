/** The peer request with which a node collects the client traffic counters of the other nodes. */

import { int64 } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { NO_BODY, type PeerHandler, peerHandler, peerMessage, peerRequest } from "../../peers/index.ts";
import type { BrokerStats } from "../broker-stats.ts";
import { askPeers } from "./ask-peers.ts";
import type { OtherNodes } from "./remote-partitions.ts";

export type TrafficCounts = Pick<BrokerStats, "recordsIn" | "bytesIn" | "bytesOut">;

/** The counters of each other unfenced node, or null if it did not report them. */
export type PeerTraffic = ReadonlyMap<NodeId, TrafficCounts | null>;

const TRAFFIC = peerRequest(
  "traffic",
  NO_BODY,
  peerMessage("TrafficResponse", { recordsIn: int64(), bytesIn: int64(), bytesOut: int64() }),
);

/** Calls `done` when all requests have completed, unless the node has stopped. */
export function requestTraffic(self: NodeId, others: OtherNodes, done: (traffic: PeerTraffic) => void): void {
  askPeers(self, others, TRAFFIC, null, done);
}

/** Responds with the current values of `counts`. */
export function trafficHandler(counts: TrafficCounts): PeerHandler {
  return peerHandler(TRAFFIC, { handle: (_, respond) => respond(counts) });
}
