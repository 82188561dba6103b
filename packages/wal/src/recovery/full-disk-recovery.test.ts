import { describe, expect, test } from "vitest";
import { TOPIC_ID, WalFixture } from "../../test/wal-fixture.ts";
import { readAll, SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";

const OPTIONS = { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9, inPlaceBytesMin: 300 };
const SMALL_BATCH = { payloadBytes: 20 };
/** Large enough to bypass the journal. */
const LARGE_BATCH = { records: 2, payloadBytes: 400 };

function append(fixture: WalFixture, ...specs: Parameters<WalFixture["append"]>[1][]): void {
  for (const spec of specs) {
    fixture.append(fixture.log(), spec);
    fixture.settle();
  }
}

function filled(): WalFixture {
  const fixture = new WalFixture({ options: OPTIONS });
  fixture.create();
  append(fixture, SMALL_BATCH, LARGE_BATCH, LARGE_BATCH, SMALL_BATCH, LARGE_BATCH, LARGE_BATCH, LARGE_BATCH);
  return fixture;
}

function contentsOf(fixture: WalFixture): unknown {
  const log = fixture.log();
  return { state: log.state, start: log.logStartOffset, epochs: [...log.epochs()], batches: readAll(log) };
}

function fillDisk({ disk }: WalFixture): void {
  disk.capacityBytes = disk.usedBytes;
}

function freeDisk(fixture: WalFixture): void {
  fixture.disk.capacityBytes = Number.POSITIVE_INFINITY;
  fixture.scheduler.advance(2000);
}

const RESTARTS: Record<string, (fixture: WalFixture) => void> = {
  "a kill": (fixture) => fixture.kill(),
  "a clean shutdown": (fixture) => {
    fixture.close();
    fixture.kill();
  },
};

const HISTORIES: Record<string, (fixture: WalFixture) => void> = {
  "no checkpoint": () => {},
  "a checkpoint": (fixture) => {
    fixture.checkpoint();
    append(fixture, { ...SMALL_BATCH, leaderEpoch: 3 }, LARGE_BATCH, LARGE_BATCH);
  },
  "a truncation below the checkpoint": (fixture) => {
    fixture.checkpoint();
    append(fixture, { ...LARGE_BATCH, leaderEpoch: 2 });
    fixture.log().truncateTo(5, () => {});
    append(fixture, { ...LARGE_BATCH, leaderEpoch: 3, fill: 9 }, LARGE_BATCH, LARGE_BATCH);
  },
  "deleted records": (fixture) => {
    fixture.log().deleteBefore(8, () => {});
    append(fixture, LARGE_BATCH, LARGE_BATCH);
  },
  "an earlier recovery": (fixture) => {
    fixture.kill();
    fixture.scheduler.clear();
    fixture.kill();
    append(fixture, LARGE_BATCH, LARGE_BATCH, LARGE_BATCH);
  },
};

describe.each(Object.keys(RESTARTS))("on a full disk, after %s", (restart) => {
  test.each(Object.keys(HISTORIES))("a log with %s serves all acknowledged records and recovers", (history) => {
    const fixture = filled();
    HISTORIES[history]!(fixture);
    fillDisk(fixture);
    // The journal accepts this batch, but its segment cannot.
    append(fixture, LARGE_BATCH);
    expect(fixture.wal.diskFull).toBe(true);
    const acknowledged = contentsOf(fixture);
    for (let count = 0; count < 2; count++) {
      RESTARTS[restart]!(fixture);
      expect([contentsOf(fixture), fixture.wal.diskFull]).toEqual([acknowledged, true]);
    }
    freeDisk(fixture);
    expect(fixture.wal.diskFull).toBe(false);
    append(fixture, LARGE_BATCH);
    const resumed = contentsOf(fixture);
    fixture.cutPower(1);
    expect([contentsOf(fixture), fixture.failures, fixture.faults]).toEqual([resumed, [], []]);
  });

  test("deleting a partition frees space for the others", () => {
    const fixture = filled();
    const other = fixture.create(1);
    fillDisk(fixture);
    fixture.append(other, SMALL_BATCH);
    append(fixture, LARGE_BATCH);
    RESTARTS[restart]!(fixture);
    fixture.wal.deletePartition(fixture.log());
    fixture.scheduler.advance(7000);
    fixture.append(fixture.log(1), SMALL_BATCH);
    fixture.settle();
    expect(fixture.offsets(fixture.log(1))).toEqual([0, 1]);
    expect(fixture.disk.list(WAL_DIRECTORY).filter((name) => name.startsWith("topic-0"))).toEqual([]);
  });

  test("a log whose directory could not be created keeps its records", () => {
    const fixture = filled();
    fillDisk(fixture);
    fixture.append(fixture.wal.createPartition({ topicId: TOPIC_ID, topic: "topic", partition: 1 }), SMALL_BATCH);
    fixture.settle();
    expect(fixture.outcomes.errorOf("1:0")).toBeNull();
    RESTARTS[restart]!(fixture);
    expect([fixture.log(1).state, fixture.log(1).logEndOffset]).toEqual(["online", 1]);
    expect(fixture.offsets(fixture.log(1))).toEqual([]);
    freeDisk(fixture);
    expect(fixture.offsets(fixture.log(1))).toEqual([0]);
  });
});

test("segments that differ from the journal are not trusted: startup fails until there is space", () => {
  const fixture = filled();
  const acknowledged = contentsOf(fixture);
  const file = fixture.disk.open(fixture.file(`${"0".repeat(20)}.log`), "open");
  file.write([Uint8Array.of(0xff)], 70);
  file.close();
  const lift = fixture.disk.plant({ on: "write", path: "/recovered/", code: "ENOSPC" });
  expect(() => fixture.kill()).toThrow(expect.objectContaining({ code: "diskFull" }));
  expect(fixture.disk.openFiles).toBe(0);
  lift();
  fixture.kill();
  expect(contentsOf(fixture)).toEqual(acknowledged);
});
