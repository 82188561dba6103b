import { errorCodes, type fetch, type ResponseOf, readBatches } from "@chronik/kafka-protocol";
import type { SimNode } from "../../../testing/sim-node.ts";

/** Completes the held reads until the fetch responds. Returns the error or batch count of each topic's partition. */
export function finishFetch(
  sim: SimNode,
  reads: (() => void)[],
  waiting: { readonly settled: boolean; readonly response?: ResponseOf<typeof fetch> },
): (string | number)[] {
  sim.until(() => {
    reads.shift()?.();
    return waiting.settled;
  });
  return waiting.response!.responses.map(({ partitions: [partition] }) => {
    const { errorCode, records } = partition!;
    return errorCode === errorCodes.NONE ? [...readBatches(records!)].length : `error ${errorCode}`;
  });
}
