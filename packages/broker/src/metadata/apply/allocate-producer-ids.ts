import { errorCodes } from "@chronik/kafka-protocol";
import type { AllocateProducerIds } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { type Outcome, reject, SUCCESS } from "./outcome.ts";

/** Maximum size of a producer id block. Ids that a node has not used when it stops are lost. */
export const PRODUCER_ID_BLOCK_MAX = 1_000_000;

/** Allocates `count` unused ids, starting at the counter or at `minProducerId`, whichever is higher. */
export function applyAllocateProducerIds(image: MetadataImage, command: AllocateProducerIds): Outcome {
  const { count, minProducerId = 0 } = command;
  if (!Number.isSafeInteger(count) || count <= 0 || count > PRODUCER_ID_BLOCK_MAX) {
    return reject(image, errorCodes.INVALID_REQUEST, `a block has 1 to ${PRODUCER_ID_BLOCK_MAX} ids, not ${count}`);
  }
  const firstProducerId = Math.max(image.nextProducerId, minProducerId);
  const nextProducerId = firstProducerId + count;
  if (!Number.isSafeInteger(nextProducerId)) {
    return reject(image, errorCodes.INVALID_REQUEST, "there are no producer ids left");
  }
  return { image: { ...image, nextProducerId }, result: { ...SUCCESS, firstProducerId } };
}
