/** The peer request with which a node collects the client traffic counters of the other nodes. */
import { Codec, int64 } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { decoded } from "../../cluster/quorum/decoded.ts";
import { KINDS } from "../../cluster/quorum/peer-requests.ts";
import { LEVELS } from "../../metadata/feature-level.ts";
import type { BrokerStats } from "../broker-stats.ts";
import type { OtherNodes } from "./remote-partitions.ts";

export type TrafficCounts = Pick<BrokerStats, "recordsIn" | "bytesIn" | "bytesOut">;

/** The counters of each other unfenced node, or null if it did not report them. */
export type PeerTraffic = ReadonlyMap<NodeId, TrafficCounts | null>;

const VERSION = 0;
const TIMEOUT_MS = 2000;

const responseCodec = new Codec({
  name: "TrafficResponse",
  versions: "0",
  flexible: "0+",
  fields: { recordsIn: int64(), bytesIn: int64(), bytesOut: int64() },
});

/** Calls `done` when all requests have completed, unless the node has stopped. */
export function requestTraffic(
  self: NodeId,
  { image, addressOf, network }: OtherNodes,
  done: (traffic: PeerTraffic) => void,
): void {
  const others = [...image.nodes.values()].filter(({ nodeId, fenced }) => nodeId !== self && !fenced);
  const traffic = new Map<NodeId, TrafficCounts | null>();
  if (others.length === 0) return done(traffic);
  for (const { nodeId } of others) {
    const onResult = (result: Uint8Array | Error | null) => {
      const counts = result instanceof Uint8Array ? decoded(() => responseCodec.decode(result, VERSION)) : undefined;
      traffic.set(nodeId, counts ?? null);
      if (traffic.size === others.length) done(traffic);
    };
    const address = addressOf(nodeId);
    if (address === undefined || image.featureLevel < LEVELS.balancing) onResult(null);
    else network.ask(address, Uint8Array.of(KINDS.traffic), onResult, { moreFollow: true, timeoutMs: TIMEOUT_MS });
  }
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
