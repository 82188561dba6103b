import type { Partition } from "@chronik/broker/internal";
import { crc32c } from "@chronik/crc32c";
import { ManualTime } from "@chronik/testkit";
import type { ReadRange } from "@chronik/wal";
import { describe, expect, it } from "vitest";
import { Bucket } from "../bucket/bucket.ts";
import type { BackupNode } from "../node.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import { batchAt } from "../testing/segments.ts";
import { LogReader } from "./log-reader.ts";

const BATCHES = [100, 100, 5000, 100].map((size, offset) => batchAt(offset, "x".repeat(size)));

describe.each([true, false])("if isRecent is %s", (isRecent) => {
  /** The log returns one batch per read, and has none after `BATCHES`. */
  function read(offset: number, bytesMax: number) {
    const owned = new Set<ArrayBufferLike>();
    const store = Object.assign(new MemoryStore(new ManualTime()), {
      allocate(sizeBytes: number) {
        const bytes = new Uint8Array(sizeBytes).fill(1);
        owned.add(bytes.buffer);
        return bytes;
      },
      release: ({ buffer }: Uint8Array) => expect(owned.delete(buffer)).toBe(true),
    });
    const batchOf = (range: ReadRange) => BATCHES[range.offset] ?? new Uint8Array(0);
    const readInto = (range: ReadRange, target: Uint8Array) => {
      const batch = batchOf(range);
      if (batch.length > target.length) return -batch.length;
      target.set(batch);
      return batch.length;
    };
    const replica = {
      logStartOffset: 0,
      isRecent: () => isRecent,
      readAhead(range: ReadRange, done: (part: object) => void) {
        const part = range.owner!.allocate(batchOf(range).length);
        part.set(batchOf(range));
        store.time.set(1, () => done(part));
      },
      log: isRecent ? { readInto } : { read: ({ loaded }: ReadRange) => loaded },
    };
    const clock = { nowMs: () => 0, monotonicMs: () => 0 };
    const node = { bucket: new Bucket(store, ""), host: { ports: { clock } } } as unknown as BackupNode;
    const endOffset = Math.max(BATCHES.length, offset + 1);
    const reader = new LogReader({ replica } as unknown as Partition, node, endOffset, () => true);
    return { run: store.run(reader.read(offset, endOffset, bytesMax, [])), owned, reader };
  }

  it.each([
    ["stops before a batch that does not fit", 0, 400, 2],
    ["reads a first batch that exceeds the limit", 2, 400, 3],
    ["does not keep a large buffer for a few batches", 0, 1_000_000, 4],
  ])("%s", (_name, offset, bytesMax, endOffset) => {
    const { run, owned } = read(offset, bytesMax);
    const bytes = new Uint8Array(Buffer.concat(BATCHES.slice(offset, endOffset)));
    expect(run).toMatchObject({ chunks: [bytes], sizeBytes: bytes.length, crc: crc32c(bytes), endOffset });
    const { buffer } = run!.chunks[0]!;
    expect([owned.size, owned.has(buffer), buffer.byteLength < 2 * bytes.length]).toEqual([1, true, true]);
  });

  it("releases its buffer if the log cannot be read", () => {
    const { run, owned, reader } = read(BATCHES.length, 400);
    expect([run, owned.size, reader.problem]).toEqual([null, 0, "its log is not readable yet"]);
  });
});
