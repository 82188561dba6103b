import { errorCodes } from "@chronik/kafka-protocol";
import type { SeatNode } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

/**
 * Records a node's desired quorum role; the last command wins. Rejects a removed node unless it has another directory.
 */
export function applySeatNode(image: MetadataImage, { nodeId, directoryId, role }: SeatNode): Outcome {
  if (isRemoved(image, { nodeId, directoryId })) {
    return reject(image, errorCodes.INVALID_REQUEST, `node ${nodeId} was removed from the cluster`);
  }
  const before = image.seats.get(nodeId);
  if (before?.directoryId === directoryId && before.role === role) return accept(image);
  return accept({ ...image, seats: new Map(image.seats).set(nodeId, { nodeId, directoryId, role }) });
}

/** Whether the node was permanently removed with this data directory. */
export function isRemoved(
  { seats }: MetadataImage,
  { nodeId, directoryId }: { readonly nodeId: number; readonly directoryId: string },
): boolean {
  const seat = seats.get(nodeId);
  return seat?.role === "removed" && seat.directoryId === directoryId;
}
