import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, NodeRegistration } from "../image.ts";
import { type Outcome, reject } from "./outcome.ts";

/** Finds the registration that a command refers to. Rejects the command if a later process has registered. */
export function registrationOf(
  image: MetadataImage,
  { nodeId, nodeEpoch }: { readonly nodeId: NodeId; readonly nodeEpoch: number },
): { readonly node: NodeRegistration } | { readonly rejection: Outcome } {
  const node = image.nodes.get(nodeId);
  if (node === undefined) {
    return { rejection: reject(image, errorCodes.BROKER_ID_NOT_REGISTERED, `node ${nodeId} is not registered`) };
  }
  if (node.nodeEpoch !== nodeEpoch) {
    const message = `node ${nodeId} has epoch ${node.nodeEpoch}, not ${nodeEpoch}`;
    return { rejection: reject(image, errorCodes.STALE_BROKER_EPOCH, message) };
  }
  return { node };
}
