import { crc32c } from "@chronik/crc32c";
import { concatenated, framing, makeBatch } from "./kafka-batch.ts";

const CRC_AT = 17;
const CHECKED_FROM = 21;

/** A batch whose records hold runs of batches. */
export function archive(records: number, runs: readonly Uint8Array[], baseOffset = 0): ReturnType<typeof makeBatch> {
  const payload = concatenated(runs.flatMap((bytes) => [{ bytes }, { bytes: new Uint8Array(3) }]));
  const batch = makeBatch({ baseOffset, records, payloadBytes: payload.length });
  batch.bytes.set(payload, framing.headerBytes);
  new DataView(batch.bytes.buffer).setUint32(CRC_AT, crc32c(batch.bytes.subarray(CHECKED_FROM)));
  return batch;
}
