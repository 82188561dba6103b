/** @module-tag long */

import { describe, expect, test } from "vitest";
import { findingsOf } from "../../test/inspection.ts";
import { concatenated, emptyBatch, framing, makeBatch } from "../../test/kafka-batch.ts";
import { finishScan } from "../../test/run-scan.ts";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { readAll, SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { inspectWal } from "../inspect/wal-directory.ts";
import { dropBatches } from "../repair/drop-batches.ts";
import { type DropPlan, type DropVisitor, planDrop } from "../repair/plan-drop.ts";
import type { SimDisk } from "../testing/sim-disk.ts";

const OPTIONS = {
  ...SMALL,
  checkpointBytes: 1e9,
  checkpointIntervalMs: 1e9,
  log: { segmentBytesMax: 1600, indexIntervalBytes: 150 },
};
const LARGE_BYTES = 461;
/** Positions in a batch. */
const FIELDS = { "base offset": 7, length: 11, "leader epoch": 15, "magic byte": 16, "offset delta": 26, records: 200 };

/** A log whose large batches have bypassed the journal. Each batch has two offsets and its own leader epoch. */
class Scenario {
  readonly fixture = new WalFixture({ options: OPTIONS });
  readonly #acknowledged: ReturnType<typeof readAll>;

  /** @param steps `L` appends a large batch, `s` a small one, `c` checkpoints, and `t` truncates the last batch. */
  constructor(steps = "LcLLsLLsLs") {
    const { fixture } = this;
    const log = fixture.create();
    for (const [leaderEpoch, step] of [...steps].entries()) {
      if (step === "c") fixture.checkpoint();
      else if (step === "t") log.truncateTo(log.logEndOffset - 2, () => {});
      else {
        const payloadBytes = step === "L" ? 400 : 20;
        fixture.append(log, { records: 2, payloadBytes, leaderEpoch, maxTimestamp: 100 + leaderEpoch });
      }
      fixture.settle();
    }
    this.#acknowledged = readAll(log).map((batch) => ({ ...batch, bytes: batch.bytes.slice() }));
    fixture.scheduler.clear();
    fixture.disk.restartProcess();
  }

  /** Flips a bit of a batch in the files whose path matches. */
  corrupt(offset: number, at: number, paths = /topic-0\/.*\.log$/): void {
    const { disk } = this.fixture;
    const { bytes } = this.#acknowledged.find(({ baseOffset }) => baseOffset === offset)!;
    for (const [path, contents] of [...disk.files()]) {
      const position = paths.test(path) ? Buffer.from(contents).indexOf(bytes) : -1;
      if (position >= 0) disk.place(path, contents.with(position + at, contents[position + at]! ^ 1));
    }
  }

  plan(corrupt: DropVisitor["corrupt"] = () => {}): DropPlan {
    const { disk } = this.fixture;
    const stored = inspectWal(disk, WAL_DIRECTORY, framing).logs[0]!;
    const scan = planDrop({ disk, framing }, stored, { batch() {}, corrupt });
    return finishScan(scan);
  }

  /** Recovers, drops the corrupt batches, and expects all others to be unchanged. */
  expectLoss(lost: readonly number[]): void {
    const { fixture } = this;
    fixture.open();
    expect(() => readAll(fixture.log())).toThrow(expect.objectContaining({ code: "partitionQuarantined" }));
    fixture.close();
    const plan = this.plan();
    expect(plan.isEndLost).toBe(false);
    dropBatches({ disk: fixture.disk, directory: WAL_DIRECTORY, framing }, plan, ({ offset, endOffset }) => {
      const offsets = lost.filter((each) => each >= offset && each < endOffset);
      return concatenated(offsets.map((each) => ({ bytes: this.#emptied(each) })));
    });
    fixture.open();
    const expected = this.#acknowledged.map(({ baseOffset, bytes }) =>
      lost.includes(baseOffset) ? this.#emptied(baseOffset) : bytes,
    );
    const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");
    expect(readAll(fixture.log()).map(({ bytes }) => hex(bytes))).toEqual(expected.map(hex));
  }

  /** Returns the contents of the files outside the log that keep its corrupt bytes. */
  saved(): Buffer[] {
    const files = [...this.fixture.disk.files()].filter(([path]) => /-stray\/|\/damaged\//.test(path));
    return files.map(([, bytes]) => Buffer.from(bytes));
  }

  #emptied(offset: number): Uint8Array {
    return emptyBatch(framing.frame(this.#acknowledged.find(({ baseOffset }) => baseOffset === offset)!.bytes, 0)!);
  }
}

describe.each(Object.entries(FIELDS))("a crash after corruption of a large batch's %s", (_, at) => {
  test.each([[[2]], [[8, 10]], [[4, 8]], [[10, 14]]])("loses only the batches at %j", (offsets) => {
    const scenario = new Scenario();
    for (const offset of offsets) scenario.corrupt(offset, at);
    const { disk } = scenario.fixture;
    const { unrecovered } = scenario.plan();
    expect(unrecovered.map(({ offset, endOffset }) => [offset, endOffset])).toEqual(offsets.map((o) => [o, o + 2]));
    const findings = findingsOf(disk, inspectWal(disk, WAL_DIRECTORY, framing));
    expect(findings.filter(({ severity }) => severity === "damage")).toHaveLength(offsets.length);
    const found = unrecovered.map(({ file, position }) => Buffer.from(disk.contents(file)).subarray(position));
    scenario.expectLoss(offsets);
    for (const bytes of found) {
      expect(scenario.saved().some((saved) => saved.includes(bytes.subarray(0, LARGE_BYTES)))).toBe(true);
    }
  });

  test("keeps the boundaries of the batches for the repair", () => {
    const scenario = new Scenario();
    for (const offset of [8, 10]) scenario.corrupt(offset, at);
    scenario.fixture.open();
    scenario.fixture.close();
    const ranges: unknown[] = [];
    scenario.plan((range) => ranges.push(range));
    expect(ranges).toMatchObject([{ offset: 8, endOffset: 12, smallestBatchBytes: LARGE_BYTES }]);
  });

  test.each(["LcLLsts", "LcLLLtLs", "LLLs"])("loses only that batch after the steps %s", (steps) => {
    const scenario = new Scenario(steps);
    scenario.corrupt(4, at);
    scenario.expectLoss([4]);
  });
});

test("a batch between two with corrupt records is kept, and no stray directory is needed", () => {
  const scenario = new Scenario("LcLsLs");
  for (const offset of [2, 6]) scenario.corrupt(offset, FIELDS.records);
  scenario.expectLoss([2, 6]);
  expect(scenario.saved().map(({ length }) => length)).toEqual([LARGE_BYTES, LARGE_BYTES]);
});

test("the journal's records survive a missing segment", () => {
  const scenario = new Scenario();
  scenario.fixture.disk.remove(scenario.fixture.file(segmentFile(8)));
  scenario.expectLoss([8, 10, 14]);
});

test("valid batches that the journal does not describe are never served", () => {
  const scenario = new Scenario("LcLLsLs");
  const foreign = makeBatch({ baseOffset: 8, records: 2, leaderEpoch: 5, payloadBytes: 400, fill: 0xee });
  scenario.fixture.disk.place(scenario.fixture.file(segmentFile(8)), foreign.bytes);
  scenario.expectLoss([8]);
});

test("a torn write after a corrupt batch is discarded", () => {
  const scenario = new Scenario("LcLLsL");
  scenario.corrupt(8, FIELDS.records);
  const { fixture } = scenario;
  const path = fixture.file(segmentFile(8));
  const unacknowledged = [10, 11].map((baseOffset) => makeBatch({ baseOffset, leaderEpoch: 5, payloadBytes: 400 }));
  fixture.disk.place(path, concatenated([{ bytes: fixture.disk.contents(path) }, ...unacknowledged]).slice(0, -100));
  scenario.expectLoss([8]);
});

test("each batch is taken from the earlier recovery's copy or the segment, whichever is intact", () => {
  const scenario = new Scenario();
  const { fixture } = scenario;
  fixture.open();
  readAll(fixture.log());
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  for (const offset of [2, 10]) scenario.corrupt(offset, FIELDS.records, /recovered/);
  for (const offset of [4, 10]) scenario.corrupt(offset, FIELDS.records);
  scenario.expectLoss([10]);
});

test.each(["nothing", "everything", "any"] as const)("recovery survives power failures that keep %s", (survival) => {
  const scenario = new Scenario();
  scenario.corrupt(2, FIELDS.length);
  scenario.corrupt(10, FIELDS.records);
  const { fixture } = scenario;
  const { disk } = fixture;
  const [{ file, position }] = scenario.plan().unrecovered as [DropPlan["unrecovered"][number]];
  const corrupt = Buffer.from(disk.contents(file)).subarray(position, position + LARGE_BYTES);
  const states: SimDisk[] = [];
  disk.onBoundary = () => states.push(disk.fork(fixture.scheduler));
  fixture.open();
  fixture.close();
  disk.onBoundary = null;
  expect(states.length).toBeGreaterThan(20);
  for (const [seed, state] of states.entries()) {
    fixture.scheduler.clear();
    disk.rollBackTo(state);
    disk.restart(seed, survival);
    scenario.expectLoss([2, 10]);
    expect(scenario.saved().some((saved) => saved.includes(corrupt))).toBe(true);
  }
});

test.each(["/recovered/", "/topic-0/"])("startup fails and loses nothing more while %s has no space", (path) => {
  const scenario = new Scenario();
  scenario.corrupt(8, FIELDS.records);
  const lift = scenario.fixture.disk.plant({ on: "write", path, code: "ENOSPC" });
  expect(() => scenario.fixture.open()).toThrow(expect.objectContaining({ code: "diskFull" }));
  lift();
  scenario.expectLoss([8]);
});

test("repeated recoveries copy a segment with a corrupt header only once", () => {
  const scenario = new Scenario();
  scenario.corrupt(2, FIELDS.length);
  const { fixture } = scenario;
  for (let count = 0; count < 3; count++) {
    fixture.open();
    fixture.scheduler.clear();
    fixture.disk.restartProcess();
  }
  expect(scenario.saved()).toHaveLength(1);
  scenario.expectLoss([2]);
});
