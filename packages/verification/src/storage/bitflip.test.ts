import { runs } from "@chronik/testkit/test-size";
import type { SimDisk } from "@chronik/wal/testing";
import { expect, test } from "vitest";
import { makeBatch } from "../../../wal/test/kafka-batch.ts";
import { segmentFile } from "../../../wal/test/wal-fixture.ts";
import { checkCorruption, SilentCorruption } from "./bitflip-check.ts";
import { runBits, SAMPLE_BITS } from "./bitflip-run.ts";
import { SAMPLE_BYTES, sampleDirectory } from "./bitflip-sample.ts";

/** The tests flip only every n-th bit. The command flips all of them. */
const STEP = 6007;
const SEGMENT = `/data/wal/t-0/${segmentFile(0)}`;

test("the sample directory is intact, has the declared size and contains every kind of file", () => {
  const sample = sampleDirectory();
  const paths = [...sample.disk.files()].map(([path]) => path);
  expect(sample.disk.usedBytes).toBe(SAMPLE_BYTES);
  for (const end of [
    ".log",
    ".index",
    ".timeindex",
    ".journal",
    "checkpoint",
    "leader-epoch-checkpoint",
    ".metadata",
  ]) {
    expect(
      paths.some((path) => path.endsWith(end)),
      end,
    ).toBe(true);
  }
  expect(checkCorruption(sample, SEGMENT, () => {})).toBe("same");
  expect(checkCorruption(sample, "/data/raft/1", () => {})).toBe("same");
});

test("a few hundred bit flips produce every outcome and no silent corruption", () => {
  const { counts, silent } = runBits({ from: 11, to: SAMPLE_BITS, step: STEP });
  expect(silent).toEqual([]);
  const outcomes = new Set([...counts.keys()].map((key) => key.slice(key.indexOf("/") + 1)));
  expect([...outcomes].sort()).toEqual(["quarantined", "refused", "same"]);
  expect([...counts.values()].reduce((sum, count) => sum + count)).toBe(Math.ceil((SAMPLE_BITS - 11) / STEP));
});

test("a flip in the base offset of each segment's first batch, which no checksum covers, is not silent", () => {
  const sample = sampleDirectory();
  const segments = [...sample.disk.files()].filter(
    ([path]) => path.startsWith("/data/wal/t-") && path.endsWith(".log"),
  );
  const outcomes = segments.flatMap(([path]) =>
    Array.from({ length: runs(8) }, (_, bit) => checkCorruption(sample, path, (disk) => disk.rot(path, 7, 1 << bit))),
  );
  expect(outcomes).toContain("quarantined");
});

test("wrong data that passes every checksum is detected", () => {
  const forged = makeBatch({ baseOffset: 0, payloadBytes: 30, fill: 99, maxTimestamp: 10 });
  const forge = (disk: SimDisk) => {
    const bytes = disk.contents(SEGMENT);
    bytes.set(forged.bytes);
    disk.remove(SEGMENT);
    disk.place(SEGMENT, bytes);
  };
  expect(() => checkCorruption(sampleDirectory(), SEGMENT, forge)).toThrow(SilentCorruption);
});

test("corruption that is reported for the wrong file is detected", () => {
  const rot = (disk: SimDisk) => disk.rot(SEGMENT, 100);
  expect(checkCorruption(sampleDirectory(), SEGMENT, rot)).toBe("quarantined");
  expect(() => checkCorruption(sampleDirectory(), "/data/wal/checkpoint", rot)).toThrow(
    "does not report corruption of this file",
  );
});
