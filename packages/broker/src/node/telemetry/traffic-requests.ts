/** The peer request with which a node collects the client traffic counters of the other nodes. */
import { Codec, int64 } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { KINDS } from "../../controller/index.ts";
import { LEVELS } from "../../metadata/index.ts";
import type { BrokerStats } from "../broker-stats.ts";
import { askPeers } from "./ask-peers.ts";
import type { OtherNodes } from "./remote-partitions.ts";

export type TrafficCounts = Pick<BrokerStats, "recordsIn" | "bytesIn" | "bytesOut">;

/** The counters of each other unfenced node, or null if it did not report them. */
export type PeerTraffic = ReadonlyMap<NodeId, TrafficCounts | null>;

const VERSION = 0;

const responseCodec = new Codec({
  name: "TrafficResponse",
  versions: "0",
  flexible: "0+",
  fields: { recordsIn: int64(), bytesIn: int64(), bytesOut: int64() },
});

/** Calls `done` when all requests have completed, unless the node has stopped. */
export function requestTraffic(self: NodeId, others: OtherNodes, done: (traffic: PeerTraffic) => void): void {
  const decode = (response: Uint8Array) => responseCodec.decode(response, VERSION);
  askPeers(self, others, { bytes: Uint8Array.of(KINDS.traffic), level: LEVELS.balancing, decode }, done);
}

/** Handles the request, or returns false if it is of another kind. */
export function handleTrafficRequest(
  bytes: Uint8Array,
  respond: (bytes: Uint8Array) => void,
  counts: TrafficCounts,
): boolean {
  if (bytes[0] !== KINDS.traffic) return false;
  respond(responseCodec.encode(counts, VERSION));
  return true;
}
