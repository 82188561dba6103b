import { encodeBatch } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { AdoptedProducers } from "./adopted-producers.ts";
import { DroppedBatches } from "./dropped-batches.ts";

test.each([
  [0, [{ offset: 1, result: "commit" }]],
  [5, []],
])("infers a commit from the snapshot only above the log start offset %i", (logStartOffset, markers) => {
  const { bytes } = new AdoptedProducers().snapshot({ logStartOffset, logEndOffset: 9 });
  const dropped = new DroppedBatches([], logStartOffset, [{ endOffset: 9, bytes }]);
  const records = [{ timestamp: 1, key: null, value: null }];
  dropped.batch(encodeBatch({ baseOffset: 0, producerId: 7, producerEpoch: 0, transactional: true, records }));
  dropped.corrupt({ offset: 1, endOffset: 3, position: 100, endPosition: 300 });
  expect(dropped.finish()).toMatchObject({ markers, undecided: [] });
});

test.each([
  [1, [{ offset: 1, producerId: 7 }]],
  [2, []],
])("needs the result of a marker only from the log start offset %i on", (logStartOffset, undecided) => {
  const dropped = new DroppedBatches([], logStartOffset, []);
  const records = [{ timestamp: 1, key: null, value: null }];
  dropped.batch(encodeBatch({ baseOffset: 0, producerId: 7, producerEpoch: 0, transactional: true, records }));
  dropped.corrupt({ offset: 1, endOffset: 2, position: 100, endPosition: 178 });
  expect(dropped.finish()).toEqual({ markers: [], undecided });
});
