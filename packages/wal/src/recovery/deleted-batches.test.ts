import { expect, test } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { readAll, SMALL } from "../../test/wal-rig.ts";

const BATCH_BYTES = 81;

/** Deletes the first six of ten batches, corrupts a byte of one, appends another, and recovers after a crash. */
function recover(batch: number, at: number) {
  const fixture = new WalFixture({ options: { ...SMALL, log: { segmentBytesMax: 1e6, indexIntervalBytes: 150 } } });
  const log = fixture.create();
  for (let count = 0; count < 10; count++) fixture.append(log, { payloadBytes: 20 });
  fixture.settle();
  log.deleteBefore(6, () => {});
  fixture.settle();
  fixture.checkpoint();
  fixture.append(log, { payloadBytes: 20 });
  fixture.settle();
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  const path = fixture.file(segmentFile(0));
  const contents = fixture.disk.contents(path);
  const position = batch * BATCH_BYTES + at;
  fixture.disk.place(path, contents.with(position, contents[position]! ^ 1));
  fixture.open();
  return () => readAll(fixture.log()).map(({ baseOffset }) => baseOffset);
}

test.each([
  [0, 11],
  [0, 70],
  [5, 70],
])("recovery ignores deleted batch %i with a corrupt byte %i", (batch, at) => {
  expect(recover(batch, at)()).toEqual([6, 7, 8, 9, 10]);
});

test("recovery still verifies the first batch that is not deleted", () => {
  expect(recover(6, 70)).toThrow(expect.objectContaining({ code: "partitionQuarantined" }));
});
