import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { SnapshotDirectory } from "../nodejs/snapshot-directory.ts";
import type { Files } from "../ports.ts";
import { MemoryDisk } from "../testing/memory-disk.ts";
import { allocateReadBuffer, recycleReadBuffer } from "./read-buffers.ts";
import { readContent, SnapshotWriter } from "./snapshot-file.ts";
import { readRecords } from "./snapshot-records.ts";

const MIB = 1024 * 1024;

async function write(files: Files, records: readonly Buffer[]) {
  const writer = await SnapshotWriter.create(files, "a");
  for (const record of records) await writer.addRecord(record);
  return writer.finish();
}

test("records stay intact when the buffers that they were read into are reused", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "snapshot-file-"));
  const files = new SnapshotDirectory(directory.path);
  // The prefix of the second record lies in two reads.
  const sizes = [MIB - 6, 3 * MIB, ...Array<number>(60).fill(100_000)];
  const records = sizes.map((size, at) => Buffer.alloc(size, at));
  const snapshot = await write(files, records);
  const read = await Array.fromAsync(readRecords(snapshot.sizeBytes, readContent.bind(null, files, snapshot)));
  expect(read.map((record, at) => records[at]!.equals(record as Buffer))).toEqual(records.map(() => true));
});

test("calls of next do not touch a recycled buffer, while the next one loads or after the end", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "snapshot-file-"));
  const files = new SnapshotDirectory(directory.path);
  // Each record fills one read, with its prefix.
  const snapshot = await write(files, [Buffer.alloc(MIB - 4, 1), Buffer.alloc(MIB - 4, 2)]);
  const iterator = readRecords(snapshot.sizeBytes, readContent.bind(null, files, snapshot));
  const firstByte = async (): Promise<unknown> => ((await iterator.next()).value as Buffer | undefined)?.[0];
  expect(await Promise.all([firstByte(), firstByte(), firstByte()])).toEqual([1, 2, undefined]);
  expect(await iterator.next()).toEqual({ done: true, value: undefined });
});

test("concurrent calls of next get the records in order, and a record that is cut off fails", async () => {
  const { files } = new MemoryDisk(1).open();
  const records = [1, 2, 3].map((value) => Buffer.alloc(MIB / 2, value));
  const snapshot = await write(files, records);
  const iterator = readRecords(snapshot.sizeBytes - 1, readContent.bind(null, files, snapshot));
  const firstByte = async (): Promise<unknown> => ((await iterator.next()).value as Buffer)[0];
  expect(await Promise.allSettled(records.map(firstByte))).toMatchObject([
    { value: 1 },
    { value: 2 },
    { reason: { message: "a snapshot ends in the middle of a record" } },
  ]);
});

test("a failed write of a chunk fails the next chunk, and the snapshot", async () => {
  const { files } = new MemoryDisk(1).open();
  const file = { ...(await files.create("a")), write: () => Promise.reject(new Error("no space")) };
  const writer = await SnapshotWriter.create({ ...files, create: async () => file }, "a");
  await writer.addChunk(new Uint8Array(MIB));
  await expect(writer.addChunk(new Uint8Array(MIB))).rejects.toThrow("no space");
  await expect(writer.finish()).rejects.toThrow("no space");
  await writer.discard();
});

test("recycling empties the views of a read buffer, and ignores other memory", () => {
  const buffers = [allocateReadBuffer(MIB), Buffer.alloc(MIB)];
  for (const buffer of [...buffers, ...buffers]) recycleReadBuffer(buffer);
  expect(buffers.map(({ length }) => length)).toEqual([0, MIB]);
});
