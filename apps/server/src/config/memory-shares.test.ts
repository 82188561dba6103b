import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import os, { tmpdir } from "node:os";
import { describe, expect, it, vi } from "vitest";
import { memoryWarning } from "../node/memory-warning.ts";
import { loadConfig } from "./load.ts";
import { MIB, memoryShares } from "./memory-shares.ts";
import type { NodeConfig } from "./node-config.ts";

const BACKUP = "remote.storage.url=s3://backups/chronik";

/** In a container, V8 limits its heap to half of the memory, but to no less than 256 MiB. */
const sharesOf = (mib: number) => memoryShares({ limitBytes: mib * MIB, heapBytes: Math.max(256, mib / 2) * MIB });

function configIn(mib: number, ...overrides: string[]): NodeConfig {
  vi.spyOn(os, "totalmem").mockReturnValue(mib * MIB);
  vi.spyOn(process, "constrainedMemory").mockReturnValue(0);
  // Hides the control groups of the machine that runs the test.
  const read = vi.spyOn(fs, "readFileSync").mockReturnValue("");
  syncBuiltinESMExports();
  try {
    return loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: tmpdir() }).config;
  } finally {
    read.mockRestore();
    syncBuiltinESMExports();
  }
}

describe("memoryShares", () => {
  it.each([2048, 65_536])("gives every part its full size in %i MiB", (mib) => {
    expect(sharesOf(mib)).toEqual({
      limitBytes: mib * MIB,
      garbage: "much",
      queuedBytes: (mib / 16) * MIB,
      remoteCacheBytes: 128 * MIB,
      dedupeBytes: 128 * MIB,
      freeBufferBytes: 64 * MIB,
      decompressedBytesMax: 256 * MIB,
      networkThreadsMax: Math.floor((mib - 128) / 240),
      hasSerialBatchJobs: false,
      hasSmallReads: false,
      wal: {
        writeBehindBytes: 32 * MIB,
        tailBytes: 8 * MIB,
        awaitingFilesBytes: 64 * MIB,
        recentBytes: (mib / 8) * MIB,
      },
      replication: { windowBytesMax: 8 * MIB, catchUpWindowBytesMax: 16 * MIB },
      backup: { segmentBytes: 32 * MIB, objectBytes: 16 * MIB, spanBytes: 4 * MIB, sweepPagesMax: 20_000 },
      freeUploadBytes: 112 * MIB,
      abortedUploadBytes: 256 * MIB,
      caches: { fetchSessionPartitionsMax: 400_000, aclDecisionsMax: 100_000 },
    });
  });

  it.each([64, 256])("gives every part its least size in %i MiB", (mib) => {
    expect(sharesOf(mib)).toMatchObject({
      garbage: "little",
      queuedBytes: Math.min(12, mib / 8) * MIB,
      remoteCacheBytes: 16 * MIB,
      dedupeBytes: 8 * MIB,
      freeBufferBytes: 8 * MIB,
      decompressedBytesMax: 32 * MIB,
      networkThreadsMax: 0,
      hasSerialBatchJobs: true,
      hasSmallReads: true,
      wal: { writeBehindBytes: 4 * MIB, tailBytes: MIB, awaitingFilesBytes: 8 * MIB },
      replication: { windowBytesMax: 2 * MIB, catchUpWindowBytesMax: 4 * MIB },
      backup: { segmentBytes: 4 * MIB, objectBytes: 2 * MIB, spanBytes: MIB, sweepPagesMax: 1333 },
      freeUploadBytes: 7 * MIB,
      abortedUploadBytes: 40 * MIB,
      caches: { fetchSessionPartitionsMax: 26_666, aclDecisionsMax: 6666 },
    });
  });
});

describe("the configuration of a small node", () => {
  const sizesOf = ({ broker, backup, remoteCacheBytes }: NodeConfig) =>
    [
      broker.queuedRequestBytesMax,
      broker.queuedResponseBytesMax,
      broker.logCleaner?.keyBytesMax,
      backup?.cacheBytes,
      remoteCacheBytes,
    ].map((bytes) => bytes! / MIB);

  it("has smaller defaults, and describes them", () => {
    const config = configIn(256, BACKUP);
    expect(sizesOf(config)).toEqual([12, 12, 8, 16, 16]);
    const described = config.broker.nodeConfigs.get("remote.fetch.cache.bytes");
    expect(described).toEqual({ value: String(16 * MIB), source: "default" });
  });

  it("keeps explicit settings, and names those that do not fit", () => {
    const raised = [`remote.fetch.cache.bytes=${128 * MIB}`, `log.cleaner.dedupe.buffer.size=${128 * MIB}`];
    const config = configIn(256, BACKUP, `queued.max.request.bytes=${MIB}`, ...raised);
    expect(sizesOf(config)).toEqual([1, 12, 128, 128, 128]);
    expect(memoryWarning(config)).toContain(`reduce or remove ${raised.join(", ")}`);
  });

  it.each([256, 300, 512, 1024, 2047, 2048])("has space for more than its defaults in %i MiB", (mib) => {
    // Only a raised setting can cause the warning.
    const raised = `queued.max.request.bytes=${configIn(mib).memory.queuedBytes + MIB}`;
    expect(memoryWarning(configIn(mib, BACKUP, raised))).toBeNull();
  });

  it("follows from chronik.memory.bytes, up to the hard limit", () => {
    const small = `chronik.memory.bytes=${256 * MIB}`;
    expect(sizesOf(configIn(65_536, BACKUP, small))).toEqual([12, 12, 8, 16, 16]);
    expect(configIn(65_536, small, "chronik.nodes=3").memory.limitBytes).toBe(256 * MIB);
    expect(configIn(512, `chronik.memory.bytes=${4096 * MIB}`).memory.limitBytes).toBe(512 * MIB);
    expect(() => configIn(512, "chronik.memory.bytes=512")).toThrow(/chronik\.memory\.bytes.*268435456/);
  });

  it("warns below the minimum", () => {
    expect(memoryWarning(configIn(200))).toMatch(/it has 200 MiB\. Raise the memory limit to at least 256 MiB$/);
    expect(memoryWarning(configIn(600, "chronik.nodes=3"))).toMatch(/200 MiB, as one of 3 .* at least 768 MiB$/);
  });
});

it.each([
  [256, 4, 0],
  [512, 4, 1],
  [1024, 4, 3],
  [65_536, 12, 12],
  [65_536, 0, 0],
])("a node with %i MiB that asks for %i network threads has %i", (mib, wanted, count) => {
  expect(configIn(mib, `num.network.threads=${wanted}`).networkThreads).toEqual({ count, isDefault: false });
});
