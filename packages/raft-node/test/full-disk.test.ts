import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Disk } from "@chronik/wal";
import { nodeDisk } from "@chronik/wal/node";
import { expect, onTestFinished, test, vi } from "vitest";
import { describeStalledLog } from "../src/failures.ts";
import { openDirectory } from "../src/nodejs/node-directory.ts";
import { appendDurably } from "../src/ports.ts";
import { sleep } from "./journal.ts";

vi.setConfig({ testTimeout: 120_000 });
const WAIT = { timeout: 60_000 };

/** Opens a directory on a disk that has no space for a second journal file, and whose writes can be held back. */
async function openOnSmallDisk() {
  const path = mkdtempSync(join(tmpdir(), "chronik-raft-node-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  const device = { held: null as (() => void)[] | null };
  const disk: Disk = {
    ...nodeDisk,
    open(name, mode) {
      const isSecond = mode === "create" && nodeDisk.exists(join(path, "raft/00000000000000000001.journal"));
      if (isSecond && !name.endsWith("raft-end")) throw Object.assign(new Error("no space"), { code: "ENOSPC" });
      const file = nodeDisk.open(name, mode);
      const write = file.writeDurably!.bind(file);
      file.writeDurably = (...args) => void (device.held?.push(() => write(...args)) ?? write(...args));
      return file;
    },
  };
  const storage = await openDirectory(path, 1, disk);
  const append = (index: number, sizeBytes: number) =>
    appendDurably(storage.log, {
      entries: [{ index, term: 1, kind: "command", data: new Uint8Array(sizeBytes) }],
      hardState: { term: 1, vote: 0, commit: 0 },
    });
  await append(1, 10);
  return { path, device, storage, append };
}

async function lastIndexIn(path: string): Promise<number> {
  const storage = await openDirectory(path, 1);
  const lastIndex = storage.log.lastIndex();
  await storage.close();
  return lastIndex;
}

test("a full disk is reported as such, and close drops the unacknowledged writes and unlocks", async () => {
  const { path, storage, append } = await openOnSmallDisk();
  const waiting = append(2, 2 << 20).catch(() => "dropped");
  await vi.waitFor(() => expect(describeStalledLog(storage)).toContain("is full"), WAIT);
  await storage.close();
  expect(await waiting).toBe("dropped");
  expect(await lastIndexIn(path)).toBe(1);
});

test("the directory stays locked while a write can land, even if the disk is full", async () => {
  const { path, device, storage, append } = await openOnSmallDisk();
  const held: (() => void)[] = [];
  device.held = held;
  const written = append(2, 10);
  await vi.waitFor(() => expect(held).toHaveLength(1), WAIT);
  const closed = storage.close();
  await sleep(300);
  await expect(openDirectory(path, 1)).rejects.toThrow("wait until the node that uses it has closed");
  device.held = null;
  held[0]!();
  await Promise.all([written, closed]);
  expect(await lastIndexIn(path)).toBe(2);
});
