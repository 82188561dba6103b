import { describe, expect, test } from "vitest";
import { framing } from "../../test/kafka-batch.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { CorruptionError } from "../errors.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import { isEndLost } from "../repair/plan-truncation.ts";
import type { OpenWalOptions } from "../wal.ts";
import type { JournaledLog } from "./journaled-log.ts";

const OPTIONS = { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9, inPlaceBytesMin: 300 };
const LARGE = { records: 2, payloadBytes: 400 };

/** A log with one small batch, followed by a first large one. */
function started(init: Partial<OpenWalOptions> = {}): WalFixture {
  const fixture = new WalFixture({ options: OPTIONS, ...init });
  const log = fixture.create();
  for (const spec of [{ payloadBytes: 20 }, LARGE]) {
    fixture.append(log, spec);
    fixture.settle();
  }
  return fixture;
}

/** Whether the journal holds records filled with this byte. */
function isJournaled({ disk }: WalFixture, fill: number): boolean {
  const records = Buffer.alloc(100, fill);
  return [...disk.files()].some(([path, bytes]) => path.endsWith(".journal") && Buffer.from(bytes).includes(records));
}

test("a large append bypasses the journal once older versions are locked out, and survives a power failure", () => {
  const fixture = started();
  fixture.append(fixture.log(), { ...LARGE, fill: 0xab });
  fixture.append(fixture.log(), { payloadBytes: 100, fill: 0xcd });
  fixture.settle();
  expect(fixture.outcomes.errorOf("0:5")).toBeNull();
  expect([0xab, 0xcd].map((fill) => isJournaled(fixture, fill))).toEqual([false, false]);
  expect(fixture.wal.hasInPlaceReferences).toBe(true);
  for (let seed = 0; seed < 4; seed++) {
    fixture.cutPower(seed);
    expect(fixture.offsets(fixture.log())).toEqual([0, 1, 3, 5]);
  }
  fixture.checkpoint();
  expect(fixture.disk.list(`${WAL_DIRECTORY}/recovered`)).toEqual([]);
  fixture.close();
  expect(fixture.wal.hasInPlaceReferences).toBe(false);
});

test("small appends to many logs go through the journal, regardless of their number", () => {
  const fixture = started();
  const logs = [fixture.create(1), fixture.create(2), fixture.create(3)];
  for (const log of logs) fixture.append(log, { payloadBytes: 120, fill: 0xab });
  fixture.settle();
  expect(isJournaled(fixture, 0xab)).toBe(true);
});

describe("the journal holds the full payload", () => {
  test.each<[string, Partial<OpenWalOptions>]>([
    ["if older versions cannot be locked out of the directory", { beforeInPlace: undefined as never }],
    ["if locking them out fails", { beforeInPlace: (done) => done(new Error("read-only")) }],
    ["until they are locked out", { beforeInPlace: () => {} }],
    ["if configured to", { options: { ...OPTIONS, inPlaceBytesMin: Number.POSITIVE_INFINITY } }],
  ])("%s", (_, init) => {
    const fixture = started(init);
    fixture.append(fixture.log(), { ...LARGE, fill: 0xab });
    fixture.settle();
    expect(isJournaled(fixture, 0xab)).toBe(true);
    expect(fixture.wal.hasInPlaceReferences).toBe(false);
  });

  test("if a segment sync fails: nothing is lost, and the log is offline until the next startup", () => {
    const fixture = started();
    const lift = fixture.disk.plant({ on: "datasync", path: "topic-0/", code: "EIO", forgets: true });
    fixture.append(fixture.log(), { ...LARGE, fill: 0xab });
    fixture.settle();
    expect(fixture.outcomes.errorOf("0:3")).toBeNull();
    expect(fixture.log().state).toBe("offline");
    lift();
    fixture.cutPower(1);
    expect(fixture.offsets(fixture.log())).toEqual([0, 1, 3]);
  });
});

test("recovery tolerates a large append that was partly truncated and overwritten", () => {
  const fixture = started();
  const log = fixture.log();
  fixture.append(log, { payloadBytes: 150 }, { payloadBytes: 150 }, { payloadBytes: 150 });
  fixture.settle();
  log.truncateTo(4, fixture.outcomes.done("truncate"));
  fixture.settle();
  fixture.append(log, { payloadBytes: 40, fill: 0xee });
  fixture.settle();
  for (const restart of [() => fixture.kill(), () => fixture.cutPower(1)]) {
    restart();
    expect(fixture.log().state).toBe("online");
    expect(fixture.offsets(fixture.log())).toEqual([0, 1, 3, 4]);
  }
});

test("recovery tolerates a large append deleted with its segment, and keeps the leader epochs", () => {
  const fixture = started();
  const log = fixture.log();
  for (const leaderEpoch of [1, 2, 3]) {
    fixture.append(log, { ...LARGE, leaderEpoch });
    fixture.settle();
  }
  log.deleteBefore(log.logEndOffset, fixture.outcomes.done("delete"));
  fixture.settle();
  const before = [log.logStartOffset, log.logEndOffset, log.epochs()];
  fixture.cutPower(1);
  const found = fixture.log();
  expect([found.state, found.logStartOffset, found.logEndOffset, found.epochs()]).toEqual(["online", ...before]);
  fixture.append(found, LARGE);
  fixture.settle();
  fixture.kill();
  expect(fixture.offsets(fixture.log())).toEqual([9]);
});

test.each(["index", "log"])("an earlier fault in the %s file does not hide a corrupt large append", (kind) => {
  const fixture = started();
  fixture.append(fixture.log(), LARGE);
  fixture.settle();
  const place = { file: fixture.file(segmentFile(0, kind)), position: 0 };
  (fixture.log() as JournaledLog).fail(new CorruptionError("partitionQuarantined", place, "a bit has flipped"));
  fixture.settle();
  const path = fixture.file(segmentFile(3));
  const bytes = fixture.disk.contents(path).slice();
  bytes[200]! ^= 1;
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  fixture.disk.place(path, bytes);
  fixture.open();
  fixture.close();
  const stored = inspectWal(fixture.disk, WAL_DIRECTORY, framing).logs[0]!;
  expect([stored.fault?.place, isEndLost(stored)]).toEqual([{ file: path, position: 0 }, false]);
});
