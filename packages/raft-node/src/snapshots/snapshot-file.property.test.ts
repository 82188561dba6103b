import { runs, SEED } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Files } from "../ports.ts";
import { MemoryDisk } from "../testing/memory-disk.ts";
import { readContent, SnapshotWriter } from "./snapshot-file.ts";
import { readRecords } from "./snapshot-records.ts";

const BLOCK = 256 * 1024;
const sizes = fc.array(
  fc.oneof(
    fc.nat(9),
    fc.integer({ min: BLOCK - 12, max: BLOCK + 4 }),
    fc.nat(3 * BLOCK),
    fc.integer({ min: 4 * BLOCK - 12, max: 4 * BLOCK }),
    fc.nat(10 * BLOCK),
  ),
  {
    minLength: 1,
    maxLength: 5,
  },
);

async function write(files: Files, records: readonly Buffer[]) {
  const writer = await SnapshotWriter.create(files, "a");
  for (const record of records) await writer.addRecord(record);
  return writer.finish();
}

test("records of any size survive a copy in chunks of any size", async () => {
  const property = fc.asyncProperty(sizes, fc.integer({ min: 50_000, max: 6 * BLOCK }), async (lengths, chunkBytes) => {
    const { files } = new MemoryDisk(1).open();
    const records = lengths.map((length, at) => Buffer.alloc(length, at + 1));
    const original = await write(files, records);
    const writer = await SnapshotWriter.create(files, "b");
    for (let offset = 0; offset < original.sizeBytes; offset += chunkBytes) {
      const sizeBytes = Math.min(chunkBytes, original.sizeBytes - offset);
      await writer.addChunk(await readContent(files, original, offset, sizeBytes));
    }
    const copy = await writer.finish();
    const matches: boolean[] = [];
    for await (const record of readRecords(copy.sizeBytes, (at, size) => readContent(files, copy, at, size))) {
      matches.push(records[matches.length]!.equals(record as Buffer));
    }
    expect(matches).toEqual(records.map(() => true));
  });
  await fc.assert(property, { seed: SEED, numRuns: runs(90) });
});

test("a flipped bit or a truncated file is detected", async () => {
  const property = fc.asyncProperty(sizes, fc.nat(), fc.boolean(), async (lengths, choice, isTruncated) => {
    const { files } = new MemoryDisk(1).open();
    const snapshot = await write(
      files,
      lengths.map((length) => Buffer.alloc(length)),
    );
    const bytes = await files.read("a", 0, Number.MAX_SAFE_INTEGER);
    const at = choice % bytes.length;
    bytes[at]! ^= 1;
    const file = await files.create("a");
    await file.write(isTruncated ? bytes.subarray(0, at) : bytes);
    await file.finish();
    const message = await readContent(files, snapshot, 0, snapshot.sizeBytes).then(() => "intact", String);
    const [, from, to] = /is corrupt between bytes (\d+) and (\d+)/.exec(message) ?? [];
    expect(at).toBeGreaterThanOrEqual(Number(from));
    expect(at).toBeLessThan(Number(to));
  });
  await fc.assert(property, { seed: SEED, numRuns: runs(60) });
});
