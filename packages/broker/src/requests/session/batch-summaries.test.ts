import { encodeBatch, encodeRequest, produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { decompression, gzip } from "../../testing/gzip-codec.ts";
import { isProduce, SCHEDULING_HEADERS, summarizeRequest, summaryLookup } from "./batch-summaries.ts";

const RECORD = { timestamp: 5, key: Uint8Array.of(1), value: new Uint8Array(100) };

function frameOf(batches: readonly (Uint8Array | null)[]): Buffer {
  const topicData = [{ name: "t", partitionData: batches.map((records, index) => ({ index, records })) }];
  const body = { acks: 1, timeoutMs: 1, topicData };
  return Buffer.concat(encodeRequest({ api: produce, version: 9, correlationId: 1, clientId: "", body })).subarray(4);
}

function summarize(frame: Uint8Array): number[] {
  const steps = summarizeRequest(frame, decompression);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

it("finds a summary only for a view of exactly the summarized bytes", () => {
  const batch = encodeBatch({ records: [RECORD], compression: gzip });
  const frame = frameOf([null, batch]);
  const summaryOf = summaryLookup(frame, summarize(frame));
  const view = frame.subarray(frame.indexOf(batch), frame.indexOf(batch) + batch.length);
  expect([isProduce(frame), summaryOf(view)]).toEqual([true, { minTimestamp: 5, maxTimestamp: 5, hasAllKeys: true }]);
  for (const other of [batch, view.subarray(1), view.subarray(0, -1)]) expect(summaryOf(other)).toBeUndefined();
});

const plain = encodeBatch({ records: [RECORD] });
it.each([
  ["a wrong checksum", plain.with(100, 1)],
  ["a second batch", Buffer.concat([plain, plain])],
  ["a missing end", plain.subarray(0, -1)],
  [
    "a scheduling header",
    encodeBatch({ records: [{ ...RECORD, headers: [{ key: SCHEDULING_HEADERS[0]!, value: null }] }] }),
  ],
  [
    "records that expand a lot",
    encodeBatch({ records: [{ ...RECORD, value: new Uint8Array(1e6) }], compression: gzip }),
  ],
])("leaves a batch with %s to the produce path", (_, batch) => {
  expect(summarize(frameOf([batch]))).toEqual([]);
});

it("leaves a malformed request to the session", () => {
  const frame = frameOf([plain]);
  for (let length = 2; length < frame.length; length++) expect(summarize(frame.subarray(0, length))).toEqual([]);
});
