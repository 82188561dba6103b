import { linkSync, mkdtempSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { DiskFile } from "../ports.ts";
import { diskCompliance } from "../testing/index.ts";
import { nodeDisk } from "./node-disk.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-disk-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

diskCompliance({ describe, test: it }, () => ({
  disk: nodeDisk,
  folder: directory,
  until: async (condition) => {
    while (!condition()) await nextTurn();
  },
}));

const bytes = (...values: number[]) => Uint8Array.from(values);
const settled = (start: (done: (error: Error | null) => void) => void) =>
  new Promise<Error | null>((resolve) => start(resolve));

const openDescriptors = () => readdirSync("/dev/fd").length;

describe("files", () => {
  it("writes buffers consecutively at the given position and reads them back", () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    file.write([bytes(1, 2), bytes(), bytes(3)], 2);
    expect(file.size()).toBe(5);
    const target = new Uint8Array(8);
    expect(file.read(target, 0)).toBe(5);
    expect([...target]).toEqual([0, 0, 1, 2, 3, 0, 0, 0]);
    expect(file.read(target, 5)).toBe(0);
    file.close();
  });

  it.each([
    ["cuts", (file: DiskFile) => file.truncate(1), "a"],
    ["writes to", (file: DiskFile) => file.write([bytes(0x78)], 1), "axc"],
  ])("leaves other hard links to a file unchanged when it %s it", async (_, change, changed) => {
    const [own, other] = [join(directory, "own"), join(directory, "other")];
    writeFileSync(other, "abc");
    linkSync(other, own);
    const count = openDescriptors();
    const file = nodeDisk.open(own, "open");
    const syncing = settled((done) => file.datasync(done));
    change(file);
    expect(file.size()).toBe(changed.length);
    file.close();
    expect([readFileSync(own, "utf8"), readFileSync(other, "utf8")]).toEqual([changed, "abc"]);
    expect(readdirSync(directory).sort()).toEqual(["other", "own"]);
    await syncing;
    while (openDescriptors() > count) await nextTurn();
  });

  it("writes more buffers than one system call accepts", () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    const buffers = Array.from({ length: 3000 }, (_, index) => bytes(index & 0xff, (index >> 8) & 0xff));
    file.write(buffers, 0);
    expect(readFileSync(join(directory, "f"))).toEqual(Buffer.concat(buffers));
    file.close();
  });

  it("calls back asynchronously when written bytes are durable", async () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    file.write([bytes(1)], 0);
    let early = true;
    const result = settled((done) =>
      file.datasync((error) => {
        expect(early).toBe(false);
        done(error);
      }),
    );
    early = false;
    expect(await result).toBeNull();
    file.datasyncNow();
    file.close();
  });

  it("syncs the right file even if closed during the sync", async () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    file.write([bytes(1)], 0);
    const synced = settled((done) => file.datasync(done));
    file.close();
    const other = nodeDisk.open(join(directory, "other"), "create");
    expect(await synced).toBeNull();
    other.write([bytes(2)], 0);
    other.datasyncNow();
    other.close();
    file.close();
  });

  it("rejects every call once closed", () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    file.close();
    expect(() => file.write([bytes(1)], 0)).toThrow();
    expect(() => file.read(new Uint8Array(1), 0)).toThrow();
    expect(() => file.datasyncNow()).toThrow();
    expect(() => file.size()).toThrow();
  });

  it("truncates to a smaller or larger size", () => {
    const file = nodeDisk.open(join(directory, "f"), "create");
    file.write([bytes(1, 2, 3)], 0);
    file.truncate(1);
    file.truncate(2);
    expect([...readFileSync(join(directory, "f"))]).toEqual([1, 0]);
    file.close();
  });

  it("enforces the create, open and read modes", () => {
    expect(() => nodeDisk.open(join(directory, "f"), "open")).toThrow(expect.objectContaining({ code: "ENOENT" }));
    nodeDisk.open(join(directory, "f"), "create").close();
    expect(() => nodeDisk.open(join(directory, "f"), "create")).toThrow(expect.objectContaining({ code: "EEXIST" }));
    const file = nodeDisk.open(join(directory, "f"), "read");
    expect(() => file.write([bytes(1)], 0)).toThrow(expect.objectContaining({ code: "EBADF" }));
    file.close();
  });
});

describe("directories", () => {
  it("creates, lists, renames and removes", async () => {
    nodeDisk.makeFolder(join(directory, "a/b"));
    nodeDisk.makeFolder(join(directory, "a/b"));
    nodeDisk.open(join(directory, "a/y"), "create").close();
    nodeDisk.open(join(directory, "a/x"), "create").close();
    expect(nodeDisk.list(join(directory, "a"))).toEqual(["b", "x", "y"]);
    nodeDisk.rename(join(directory, "a/x"), join(directory, "a/y"));
    nodeDisk.remove(join(directory, "a/b"));
    nodeDisk.remove(join(directory, "a/nothing"));
    expect(await settled((done) => nodeDisk.syncFolder(join(directory, "a"), done))).toBeNull();
    nodeDisk.syncFolderNow(join(directory, "a"));
    expect(nodeDisk.list(join(directory, "a"))).toEqual(["y"]);
    expect(nodeDisk.exists(join(directory, "a/y"))).toBe(true);
    expect(nodeDisk.list(join(directory, "nowhere"))).toEqual([]);
  });

  it("unlinks any number of large files immediately and frees their blocks soon after", async () => {
    const before = openDescriptors();
    const paths = Array.from({ length: 80 }, (_, index) => join(directory, String(index)));
    for (const path of paths) {
      writeFileSync(path, "");
      truncateSync(path, 4 * 1024 * 1024);
      nodeDisk.remove(path);
    }
    expect(nodeDisk.list(directory)).toEqual([]);
    expect(openDescriptors()).toBeGreaterThan(before);
    while (openDescriptors() > before) await nextTurn();
  });

  it("removes a large file that is being synced, and its directory", async () => {
    const before = openDescriptors();
    nodeDisk.makeFolder(join(directory, "a"));
    const file = nodeDisk.open(join(directory, "a/f"), "create");
    file.write([bytes(1)], 4 * 1024 * 1024);
    const synced = settled((done) => file.datasync(done));
    file.close();
    nodeDisk.remove(join(directory, "a"));
    expect(await synced).toBeNull();
    expect(nodeDisk.exists(join(directory, "a"))).toBe(false);
    while (openDescriptors() > before) await nextTurn();
  });

  it("reports the total and usable size of the file system", () => {
    const { totalBytes, usableBytes } = nodeDisk.volume!(directory);
    expect(totalBytes).toBeGreaterThanOrEqual(usableBytes);
    expect(usableBytes).toBeGreaterThan(0);
    expect(() => nodeDisk.volume!(join(directory, "nowhere"))).toThrow(expect.objectContaining({ code: "ENOENT" }));
  });

  it("reports a failed sync with the system's error code", async () => {
    const error = await settled((done) => nodeDisk.syncFolder(join(directory, "nowhere"), done));
    expect(error).toMatchObject({ code: "ENOENT" });
    expect(() => nodeDisk.syncFolderNow(join(directory, "nowhere"))).toThrow(
      expect.objectContaining({ code: "ENOENT" }),
    );
  });
});
