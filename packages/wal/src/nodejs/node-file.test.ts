import { randomBytes } from "node:crypto";
import { closeSync, fstatSync, linkSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test, vi } from "vitest";
import { makeNodeDisk, nodeDisk } from "./node-disk.ts";

const MIB = 1024 * 1024;
const directory = mkdtempSync(join(tmpdir(), "chronik-node-file-"));
afterAll(() => rmSync(directory, { recursive: true }));

test("durable writes arrive whole if they exceed the aligned buffers in size and number", async () => {
  const parts = [randomBytes(512), randomBytes(2 * MIB), randomBytes(1024)];
  const paths = Array.from({ length: 10 }, (_, index) => join(directory, `durable-${index}`));
  const written = paths.map((path) => {
    const file = nodeDisk.open(path, "create");
    return new Promise((resolve) => file.writeDurably!(parts, 512, resolve)).finally(() => file.close());
  });
  expect(await Promise.all(written)).toEqual(paths.map(() => null));
  const expected = Buffer.concat([Buffer.alloc(512), ...parts]);
  expect(paths.filter((path) => !readFileSync(path).equals(expected))).toEqual([]);
});

test.each(["writeLater", "writeDurably"] as const)("%s writes nothing once the lock is lost", async (method) => {
  const path = join(directory, method);
  writeFileSync(path, "");
  const lost = new Error("the lock was lost");
  const file = makeNodeDisk(() => {
    throw lost;
  }).open(path, "open");
  expect(await new Promise((resolve) => file[method]!([randomBytes(512)], 0, resolve))).toBe(lost);
  file.close();
  expect(readFileSync(path)).toHaveLength(0);
});

test("a large file is freed in steps, unless it has another hard link", async () => {
  const [linked, link, alone] = ["linked", "link", "alone"].map((name) => join(directory, name));
  for (const path of [linked!, alone!]) writeFileSync(path, Buffer.alloc(20 * MIB));
  linkSync(linked!, link!);
  const observer = openSync(alone!, "r");
  nodeDisk.remove(linked!);
  nodeDisk.remove(alone!);
  await vi.waitFor(() => expect(fstatSync(observer).size).toBe(4 * MIB), { timeout: 4000 });
  closeSync(observer);
  expect(readFileSync(link!)).toHaveLength(20 * MIB);
});

test.each([
  [0, 4096, 4096],
  [4097, 5000, 5000],
  [9990, 100, 10],
  [10_001, 100, 0],
])("an uncached read at %i of %i bytes returns %i bytes", async (position, length, count) => {
  const path = join(directory, `uncached-${position}`);
  const contents = randomBytes(10_000);
  writeFileSync(path, contents);
  const file = nodeDisk.open(path, "read");
  const target = Buffer.alloc(length);
  const outcome = await new Promise((resolve) => file.readUncached!(target, position, (...args) => resolve(args)));
  file.close();
  expect(outcome).toEqual([null, count]);
  expect(target.subarray(0, count)).toEqual(contents.subarray(position, position + count));
});
