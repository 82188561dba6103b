import type { NodeId } from "@chronik/raft-core";
import { sendPeerRequest, type UnsplitPeerRequest } from "../../peers/index.ts";
import type { OtherNodes } from "./remote-partitions.ts";

/**
 * Sends a request to every other unfenced node. Calls `done` when all requests have completed, unless this node has
 * stopped. The response of a node is null if its request failed.
 */
export function askPeers<Body, Response>(
  self: NodeId,
  { image, addressOf, network }: OtherNodes,
  request: UnsplitPeerRequest<Body, Response>,
  body: Body,
  done: (responses: ReadonlyMap<NodeId, Response | null>) => void,
): void {
  const others = [...image.nodes.values()].filter(({ nodeId, fenced }) => nodeId !== self && !fenced);
  const responses = new Map<NodeId, Response | null>();
  if (others.length === 0) return done(responses);
  for (const { nodeId } of others) {
    const onResult = (result: Response | Error | null) => {
      responses.set(nodeId, result instanceof Error ? null : result);
      if (responses.size === others.length) done(responses);
    };
    const address = addressOf(nodeId);
    if (address === undefined) onResult(null);
    else sendPeerRequest(request, { network }, address, body, onResult);
  }
}
