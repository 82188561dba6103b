import type { NodeId } from "@chronik/raft-core";
import { decoded } from "../../controller/index.ts";
import type { OtherNodes } from "./remote-partitions.ts";

export interface MonitoringRequest<Response> {
  readonly bytes: Uint8Array;
  /** The feature level from which all nodes handle the request. */
  readonly level: number;
  decode(response: Uint8Array): Response;
}

const TIMEOUT_MS = 2000;

/**
 * Sends a request to every other unfenced node. Calls `done` when all requests have completed, unless this node has
 * stopped. The response of a node is null if its request failed.
 */
export function askPeers<Response>(
  self: NodeId,
  { image, addressOf, network }: OtherNodes,
  { bytes, level, decode }: MonitoringRequest<Response>,
  done: (responses: ReadonlyMap<NodeId, Response | null>) => void,
): void {
  const others = [...image.nodes.values()].filter(({ nodeId, fenced }) => nodeId !== self && !fenced);
  const responses = new Map<NodeId, Response | null>();
  if (others.length === 0) return done(responses);
  for (const { nodeId } of others) {
    const onResult = (result: Uint8Array | Error | null) => {
      responses.set(nodeId, result instanceof Uint8Array ? (decoded(() => decode(result)) ?? null) : null);
      if (responses.size === others.length) done(responses);
    };
    const address = addressOf(nodeId);
    if (address === undefined || image.featureLevel < level) onResult(null);
    else network.ask(address, bytes, onResult, { moreFollow: true, timeoutMs: TIMEOUT_MS });
  }
}
