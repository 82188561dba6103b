import { expect, test } from "vitest";
import { archive } from "../../test/archive-batch.ts";
import { concatenated, framing, makeBatch } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { findStartBatch } from "./start-batch.ts";

test("finds the start batch after a false header has made the search read a distant part of the file", () => {
  const falseHeader = makeBatch({ baseOffset: 1, payloadBytes: 300_000 }).bytes.subarray(0, framing.headerBytes);
  const deleted = archive(1, [falseHeader]);
  const kept = [makeBatch({ baseOffset: 1 }), makeBatch({ baseOffset: 2, payloadBytes: 400_000 })];
  const bytes = concatenated([deleted, ...kept]).fill(0, 0, framing.headerBytes);
  const { disk } = new WalFixture();
  const path = `${WAL_DIRECTORY}/segment`;
  disk.place(path, bytes);
  const segment = { file: disk.open(path, "read"), framing, sizeBytes: bytes.length, endOffset: 3, logStartOffset: 1 };
  expect(findStartBatch(segment, { offset: 0, position: 0 })).toEqual({ offset: 1, position: deleted.bytes.length });
});
