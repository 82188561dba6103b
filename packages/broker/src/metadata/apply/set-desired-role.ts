import { errorCodes } from "@chronik/kafka-protocol";
import type { SetDesiredRole } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

/**
 * Records a node's desired quorum role; the last command wins. Rejects a removed node unless it has another directory.
 */
export function applySetDesiredRole(image: MetadataImage, { nodeId, directoryId, role }: SetDesiredRole): Outcome {
  if (isRemoved(image, { nodeId, directoryId })) {
    return reject(image, errorCodes.INVALID_REQUEST, `node ${nodeId} was removed from the cluster`);
  }
  const before = image.desiredRoles.get(nodeId);
  if (before?.directoryId === directoryId && before.role === role) return accept(image);
  return accept({ ...image, desiredRoles: new Map(image.desiredRoles).set(nodeId, { nodeId, directoryId, role }) });
}

/** Whether the node was permanently removed with this data directory. */
export function isRemoved(
  { desiredRoles }: MetadataImage,
  { nodeId, directoryId }: { readonly nodeId: number; readonly directoryId: string },
): boolean {
  const desired = desiredRoles.get(nodeId);
  return desired?.role === "removed" && desired.directoryId === directoryId;
}
