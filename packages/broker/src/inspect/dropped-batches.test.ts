import { encodeBatch } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { ProducerStates } from "../partitions/index.ts";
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
  [1, [], [{ offset: 1, producerId: 7 }]],
  [2, [], []],
  [2, [1], []],
  [2, [2], [{ offset: 1, producerId: 7 }]],
])(
  "needs a marker only if a node would know its transaction (log start %i, snapshots %j)",
  (logStartOffset, ends, undecided) => {
    const records = [{ timestamp: 1, key: null, value: null }];
    const batch = encodeBatch({
      baseOffset: 0,
      producerId: 7,
      producerEpoch: 0,
      baseSequence: 0,
      transactional: true,
      records,
    });
    const states = new ProducerStates();
    states.appended({
      producerId: 7,
      producerEpoch: 0,
      baseSequence: 0,
      recordCount: 1,
      baseOffset: 0,
      maxTimestamp: 1,
      isTransactional: true,
    });
    const dropped = new DroppedBatches(
      [],
      logStartOffset,
      ends.map((endOffset) => ({ endOffset, bytes: states.encode() })),
    );
    dropped.batch(batch);
    dropped.corrupt({ offset: 1, endOffset: 3, position: 100, endPosition: 300 });
    expect(dropped.finish()).toEqual({ markers: [], undecided });
  },
);
