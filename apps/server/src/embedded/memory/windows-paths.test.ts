import { expect, test } from "vitest";
import { MemoryDisk } from "./memory-disk.ts";

test("the memory disk accepts a data directory that was resolved on Windows", () => {
  const disk = new MemoryDisk();
  disk.makeFolder("C:\\memory\\node-1/journal");
  expect([disk.list("C:\\memory"), disk.list("C:\\memory\\node-1")]).toEqual([["node-1"], ["journal"]]);
});
