import { mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { makeDurableFolder } from "./make-durable-folder.ts";
import { nodeDisk } from "./node-disk.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "chronik-durable-folder-"));
});
afterEach(() => {
  vi.restoreAllMocks();
  rmSync(root, { recursive: true });
});

it("takes a folder that another process makes at the same moment, and syncs its parent too", () => {
  const path = join(root, "a", "b", "c");
  const sync = vi.spyOn(nodeDisk, "syncFolderNow").mockImplementationOnce(() => mkdirSync(join(root, "a", "b")));
  makeDurableFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
  expect(sync.mock.calls).toEqual([[root], [join(root, "a")], [join(root, "a", "b")]]);
});

it("fails where a link to nothing has the folder's name", () => {
  symlinkSync(join(root, "gone"), join(root, "a"));
  expect(() => makeDurableFolder(join(root, "a"))).toThrow(expect.objectContaining({ code: "EEXIST" }));
});
