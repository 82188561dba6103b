import { setImmediate as nextTurn } from "node:timers/promises";
import type { DiskFile } from "@chronik/wal";
import { diskCompliance, SeededRandom } from "@chronik/wal/testing";
import { describe, expect, it, test } from "vitest";
import { MemoryDisk } from "./memory-disk.ts";

diskCompliance({ describe, test: it }, () => {
  const disk = new MemoryDisk();
  disk.makeFolder("/data");
  const until = async (condition: () => boolean) => {
    while (!condition()) await nextTurn();
  };
  return { disk, folder: "/data", until };
});

const MiB = 1024 * 1024;

function contents(file: DiskFile): Buffer {
  const bytes = Buffer.alloc(file.size());
  expect(file.read(bytes, 0)).toBe(bytes.length);
  return bytes;
}

test("a file of zeros uses no memory, and removing or truncating a file frees its memory", () => {
  const disk = new MemoryDisk();
  const file = disk.open("/file", "create");
  file.write([new Uint8Array(8 * MiB)], 0);
  expect(file.size()).toBe(8 * MiB);
  expect(disk.heldBytes).toBe(0);
  file.write([new Uint8Array(4 * MiB).fill(1)], 0);
  expect(disk.heldBytes).toBe(4 * MiB);
  file.truncate(MiB);
  expect(disk.heldBytes).toBe(MiB);
  disk.remove("/file");
  expect(disk.heldBytes).toBe(0);
});

test("reading a hole overwrites the target with zeros", () => {
  const file = new MemoryDisk().open("/file", "create");
  file.write([Uint8Array.of(1)], 0);
  file.truncate(200_000);
  const target = new Uint8Array(200_000).fill(7);
  expect(file.read(target, 0)).toBe(200_000);
  expect(target.findLastIndex((byte) => byte !== 0)).toBe(0);
});

test("a copy has all data and is independent afterwards", () => {
  const disk = new MemoryDisk();
  disk.makeFolder("/a/b");
  const file = disk.open("/a/b/file", "create");
  file.write([Buffer.from("one")], 0);
  const copy = disk.copy();
  const grandchild = copy.copy();
  file.write([Buffer.from("TWO, and more")], 0);
  disk.makeFolder("/a/c");
  const copied = copy.open("/a/b/file", "open");
  expect(contents(copied).toString()).toBe("one");
  copied.write([Buffer.from("O")], 0);
  expect(contents(file).toString()).toBe("TWO, and more");
  expect(contents(grandchild.open("/a/b/file", "read")).toString()).toBe("one");
  expect(copy.list("/a")).toEqual(["b"]);
  copy.remove("/a");
  expect(disk.list("/a")).toEqual(["b", "c"]);
});

/** Applies one random operation to a file and to a model buffer. */
function change(file: DiskFile, model: Uint8Array, random: SeededRandom): Uint8Array {
  if (random.below(5) === 0) {
    const sizeBytes = random.below(300_000);
    file.truncate(sizeBytes);
    return Buffer.concat([model.subarray(0, sizeBytes)], sizeBytes);
  }
  const position = random.below(model.length + 70_000);
  const bytes = Buffer.alloc(random.below(3) * random.below(70_000), random.below(3));
  file.write([bytes], position);
  if (bytes.length === 0) return model;
  const grown = Buffer.concat([model], Math.max(model.length, position + bytes.length));
  bytes.copy(grown, position);
  return grown;
}

test("files and their copies match the model after random operations", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const random = new SeededRandom(seed);
    const first = new MemoryDisk();
    const disks: { disk: MemoryDisk; file: DiskFile; model: Uint8Array }[] = [
      { disk: first, file: first.open("/file", "create"), model: Buffer.alloc(0) },
    ];
    for (let step = 0; step < 30; step++) {
      const one = disks[random.below(disks.length)]!;
      one.model = change(one.file, one.model, random);
      if (step % 10 === 5) {
        const disk = one.disk.copy();
        disks.push({ disk, file: disk.open("/file", "open"), model: one.model });
      }
      for (const { file, model } of disks)
        expect(Buffer.compare(contents(file), model) === 0, `seed ${seed}`).toBe(true);
    }
  }
});
