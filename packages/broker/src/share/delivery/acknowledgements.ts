import { acknowledgeTypes } from "@chronik/kafka-protocol";
import { invalidRecordState, invalidRequest, type ShareError } from "./errors.ts";

/** Maximum number of ranges per partition in one request. No member can hold locks on as many records. */
const RANGES_MAX = 100_000;

/** A range of a request, with one type for all its offsets or one type per offset. */
export interface AcknowledgementBatch {
  readonly firstOffset: number;
  readonly lastOffset: number;
  readonly acknowledgeTypes: readonly number[];
}

/** A range of offsets with one acknowledgement type. */
export interface Acknowledgement {
  readonly firstOffset: number;
  lastOffset: number;
  readonly type: number;
}

/**
 * Validates the batches of one partition, and returns them as ascending, disjoint ranges.
 *
 * @param isRenewAck The request's flag, without which it must not renew locks.
 */
export function parseAcknowledgements(
  batches: readonly AcknowledgementBatch[],
  isRenewAck: boolean,
): Acknowledgement[] | ShareError {
  const parsed: Acknowledgement[] = [];
  for (const { firstOffset, lastOffset, acknowledgeTypes: types } of batches) {
    const previousOffset = parsed.at(-1)?.lastOffset ?? -1;
    if (firstOffset < 0 || firstOffset > lastOffset) {
      return invalidRequest(`The offset range ${firstOffset} to ${lastOffset} is invalid.`);
    }
    if (firstOffset < previousOffset) return invalidRequest("The offset ranges overlap or are not in ascending order.");
    if (types.length !== 1 && types.length !== lastOffset - firstOffset + 1) {
      return invalidRequest(`Offsets ${firstOffset} to ${lastOffset} need one acknowledgement type, or one each.`);
    }
    // Kafka reports an overlap of one offset as a second acknowledgement of that record.
    if (firstOffset === previousOffset) return invalidRecordState(`Offset ${firstOffset} is acknowledged twice.`);
    for (let index = 0; index < types.length; index++) {
      const type = types[index]!;
      if (type < acknowledgeTypes.gap || type > acknowledgeTypes.renew) {
        return invalidRequest(`The acknowledgement type ${type} is unknown.`);
      }
      if (type === acknowledgeTypes.renew && !isRenewAck) return invalidRequest("Renewing a lock requires IsRenewAck.");
      const offset = firstOffset + index;
      const last = types.length === 1 ? lastOffset : offset;
      const previous = parsed.at(-1);
      if (previous?.type === type && previous.lastOffset === offset - 1) previous.lastOffset = last;
      else parsed.push({ firstOffset: offset, lastOffset: last, type });
      if (parsed.length > RANGES_MAX) return invalidRequest(`There are more than ${RANGES_MAX} offset ranges.`);
    }
  }
  return parsed;
}
