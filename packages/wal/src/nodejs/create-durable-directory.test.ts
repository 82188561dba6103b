import { mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createDurableDirectory } from "./create-durable-directory.ts";
import { nodeDisk } from "./node-disk.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-durable-directory-"));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

it("accepts a directory that another process creates concurrently, and still syncs its parent", () => {
  const path = join(root, "a", "b", "c");
  const sync = vi.spyOn(nodeDisk, "syncFolderNow").mockImplementationOnce(() => mkdirSync(join(root, "a", "b")));
  createDurableDirectory(path);
  expect(statSync(path).isDirectory()).toBe(true);
  expect(sync.mock.calls).toEqual([[root], [join(root, "a")], [join(root, "a", "b")]]);
});

it("fails if the path is a dangling symbolic link", () => {
  symlinkSync(join(root, "gone"), join(root, "a"));
  expect(() => createDurableDirectory(join(root, "a"))).toThrow(expect.objectContaining({ code: "EEXIST" }));
});
