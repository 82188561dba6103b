import { expect, test } from "vitest";
import type { Replica } from "../replica.ts";
import { MemoryDisk } from "../testing/memory-disk.ts";
import { FileSnapshotStore } from "./file-snapshot-store.ts";

test("a transfer that restarts makes no progress until it is further than before, or has a new leader", async () => {
  let term = 1;
  const { files } = new MemoryDisk(1).open();
  const store = new FileSnapshotStore({
    files,
    replica: {} as Replica,
    location: "its directory",
    session: 1,
    term: () => term,
    isDigesting: () => false,
    onTaken() {},
  });
  const progress: number[] = [];
  for (const offset of [0, 10, 0, 10, 20, 0]) {
    await store.receive({ offset, data: Buffer.alloc(10), totalBytes: 30 });
    progress.push(store.progress);
  }
  expect(progress).toEqual([10, 20, 20, 20, 30, 40]);
  term++;
  await store.receive({ offset: 0, data: Buffer.alloc(10), totalBytes: 30 });
  expect(store.progress).toBe(50);
});
