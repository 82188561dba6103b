import { describe, expect, test } from "vitest";
import { concatenated, makeBatch } from "../../test/kafka-batch.ts";
import { segmentFile, TOPIC_ID, WalFixture } from "../../test/wal-fixture.ts";
import { readAll, SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";

const OPTIONS = { options: { ...SMALL, checkpointBytes: 1e9, checkpointIntervalMs: 1e9 } };
const COPIED = concatenated([10, 11, 12].map((fill, baseOffset) => makeBatch({ baseOffset, fill, leaderEpoch: 3 })));

import type { SimDisk } from "../testing/sim-disk.ts";

/** Shuts down or kills the node, runs `meanwhile` on its directory, and restarts it. */
function restart(fixture: WalFixture, how: "closed" | "killed", meanwhile: () => void): void {
  if (how === "closed") {
    fixture.close();
    fixture.settle();
  }
  fixture.scheduler.clear();
  fixture.disk.restartProcess();
  meanwhile();
  fixture.open();
}

/** Returns the files in the stray directories. */
function kept(fixture: WalFixture): Record<string, Uint8Array> {
  const files = [...fixture.disk.files()].filter(([path]) => path.includes("-stray/"));
  return Object.fromEntries(files.map(([path, bytes]) => [path.slice(WAL_DIRECTORY.length + 1), bytes]));
}

describe.each(["closed", "killed"] as const)("after the node was %s", (how) => {
  test("a segment copied into an empty log is set aside, and the log stays empty", () => {
    const fixture = new WalFixture(OPTIONS);
    fixture.create();
    fixture.checkpoint();
    restart(fixture, how, () => {
      fixture.disk.place(fixture.file(segmentFile(0)), COPIED);
      fixture.disk.place(fixture.file(segmentFile(0, "index")), Uint8Array.of(1));
    });
    expect(kept(fixture)).toEqual({
      "topic-0.1-stray/00000000000000000000.index": Uint8Array.of(1),
      "topic-0.1-stray/00000000000000000000.log": COPIED,
    });
    expect(fixture.events).toEqual([expect.stringMatching(/^warn: renamed unknown files in a log directory/)]);
    fixture.append(fixture.log(), { records: 2 });
    fixture.settle();
    fixture.kill();
    expect([fixture.log().state, fixture.log().logEndOffset]).toEqual(["online", 2]);
    expect(Object.keys(kept(fixture))).toHaveLength(2);
  });

  test("a segment past the log end or before the log start is set aside", () => {
    const fixture = new WalFixture(OPTIONS);
    const log = fixture.create();
    log.resetTo(100, () => {});
    fixture.append(log, { records: 2 });
    fixture.settle();
    const far = makeBatch({ baseOffset: 5000 }).bytes;
    restart(fixture, how, () => {
      fixture.disk.place(fixture.file(segmentFile(0)), COPIED);
      fixture.disk.place(fixture.file(segmentFile(5000)), far);
    });
    expect(Object.values(kept(fixture))).toEqual([COPIED, far]);
    expect(fixture.offsets(fixture.log())).toEqual([100]);
  });

  test("a segment that continues from the log end is set aside whole, and the log is unchanged", () => {
    const fixture = new WalFixture(OPTIONS);
    fixture.append(fixture.create(), { records: 1, payloadBytes: 30 });
    fixture.checkpoint();
    const longer = () => concatenated([{ bytes: fixture.disk.contents(path) }, makeBatch({ baseOffset: 1, fill: 9 })]);
    const path = fixture.file(segmentFile(0));
    const copied = longer();
    restart(fixture, how, () => fixture.disk.place(path, copied));
    expect(Object.values(kept(fixture))).toEqual([copied]);
    expect(fixture.offsets(fixture.log())).toEqual([0]);
  });

  test("this node's own data is not set aside after truncation, rolling or compaction", () => {
    const fixture = new WalFixture(OPTIONS);
    const log = fixture.create();
    const write = (count: number) => {
      for (; count > 0; count--) fixture.append(log, { payloadBytes: 100 });
      fixture.settle();
    };
    write(9);
    fixture.checkpoint();
    write(9);
    log.truncateTo(6, () => {});
    write(12);
    log.deleteBefore(4, () => {});
    fixture.settle();
    const before = readAll(log).map(({ baseOffset }) => baseOffset);
    restart(fixture, how, () => {});
    expect(fixture.offsets(fixture.log())).toEqual(before);
    expect(kept(fixture)).toEqual({});
  });
});

test("recreating a directory sets aside foreign files in it", () => {
  const fixture = new WalFixture(OPTIONS);
  fixture.create();
  restart(fixture, "killed", () => fixture.disk.place(fixture.file("notes.txt"), Uint8Array.of(1)));
  expect(kept(fixture)).toEqual({ "topic-0.1-stray/notes.txt": Uint8Array.of(1) });
});

test("an unknown directory whose name a new log took survives a power failure", () => {
  for (let seed = 1; seed <= 30; seed++) {
    const fixture = new WalFixture(OPTIONS);
    fixture.disk.makeFolder(`${WAL_DIRECTORY}/topic-0`);
    fixture.disk.place(fixture.file(segmentFile(0)), COPIED);
    fixture.disk.syncFolderNow(WAL_DIRECTORY);
    fixture.append(fixture.create(), { records: 1 });
    fixture.settle();
    fixture.cutPower(seed);
    expect(Object.values(kept(fixture))).toContainEqual(COPIED);
    expect(fixture.offsets(fixture.log())).toEqual([0]);
  }
});

describe("a log that is set aside", () => {
  const key = { topicId: TOPIC_ID, partition: 0 };
  const other = "f".repeat(32);
  const directories = (fixture: WalFixture) =>
    fixture.disk.list(WAL_DIRECTORY).filter((name) => name.startsWith("topic"));

  test("keeps its contents under another name and frees its name for a new log", () => {
    const fixture = new WalFixture(OPTIONS);
    fixture.append(fixture.create(), { records: 3 }, { records: 1 });
    const bytes = fixture.log().read({ offset: 0, bytesMax: 1000 });
    fixture.wal.setAside(key, "its topic is unknown", fixture.outcomes.done("aside"));
    const log = fixture.wal.createPartition({ topicId: other, topic: "topic", partition: 0 });
    fixture.settle();
    expect(fixture.outcomes.errorOf("aside")).toBeNull();
    expect(fixture.wal.partition(key)).toBeUndefined();
    expect(log.logEndOffset).toBe(0);
    expect(kept(fixture)[`topic-0.1-stray/${segmentFile(0)}`]).toEqual(bytes);
    expect(fixture.events).toEqual(["warn: renamed the log of topic-0, which is no longer used: its topic is unknown"]);
    fixture.kill();
    expect([...fixture.wal.partitions()].map(({ topicId }) => topicId)).toEqual([other]);
    expect(kept(fixture)[`topic-0.1-stray/${segmentFile(0)}`]).toEqual(bytes);
  });

  test("is intact after a power failure at any boundary, either in place or set aside", () => {
    const seen = { there: 0, aside: 0 };
    for (let seed = 1; seed <= 4; seed++) {
      const fixture = new WalFixture(OPTIONS);
      fixture.append(fixture.create(), { records: 3 }, { records: 1 });
      fixture.settle();
      const bytes = fixture.log().read({ offset: 0, bytesMax: 1000 });
      const crashes: SimDisk[] = [];
      fixture.disk.onBoundary = () => crashes.push(fixture.disk.fork(fixture.scheduler));
      fixture.wal.setAside(key, "its topic is unknown");
      fixture.wal.createPartition({ topicId: other, topic: "topic", partition: 0 });
      fixture.settle();
      fixture.disk.onBoundary = null;
      expect(directories(fixture)).toEqual(["topic-0.1-stray", "topic-0.2"]);
      for (const [at, disk] of crashes.entries()) {
        disk.restart(seed * 100 + at);
        const crashed = new WalFixture(OPTIONS);
        crashed.disk.rollBackTo(disk);
        crashed.kill();
        const log = crashed.wal.partition(key);
        seen[log ? "there" : "aside"]++;
        const found = log?.read({ offset: 0, bytesMax: 1000 }) ?? kept(crashed)[`topic-0.1-stray/${segmentFile(0)}`];
        expect(found, `seed ${seed}, boundary ${at}`).toEqual(bytes);
      }
    }
    expect(seen.there).toBeGreaterThan(3);
    expect(seen.aside).toBeGreaterThan(3);
  });
});
