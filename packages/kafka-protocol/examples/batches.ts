import { decodeRecords, encodeBatch, readBatches, verifyBatchCrc } from "@chronik/kafka-protocol";

// These bytes could also be the records of a Fetch response, or the contents of a segment file.
const bytes = encodeBatch({
  baseOffset: 7,
  records: ["a", "b"].map((text) => ({ timestamp: Date.now(), key: null, value: new TextEncoder().encode(text) })),
});

for (const { position } of readBatches(bytes)) {
  if (!verifyBatchCrc(bytes, position)) throw new Error(`corrupt batch at byte ${position}`);
  for (const { offset, value } of decodeRecords(bytes, position)) {
    console.log(offset, value && new TextDecoder().decode(value));
  }
}
