import { describe, expect, test, vi } from "vitest";
import { segmentFile, WalFixture } from "../../test/wal-fixture.ts";
import { SMALL, WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { readFile } from "../file-io.ts";
import type { Disk, DiskFile } from "../ports.ts";
import type { SimDisk } from "../testing/sim-disk.ts";
import { asciiText } from "../text.ts";

/** Wraps the disk so that `later` controls when syncs of log files and directories complete. */
function slowLogs(disk: SimDisk, later: (ended: () => void) => void): Disk {
  const slow = <Target extends object>(target: Target, replaced: Partial<Target>): Target =>
    new Proxy(target, {
      get: (_, name: string) => {
        const value = replaced[name as keyof Target] ?? target[name as keyof Target];
        return typeof value === "function" ? value.bind(target) : value;
      },
    });
  return slow<Disk>(disk, {
    open: (path, mode) => {
      const file = disk.open(path, mode);
      if (!path.includes("/topic-")) return file;
      return slow<DiskFile>(file, { datasync: (done) => later(() => file.datasync(done)) });
    },
  });
}

const rejection = (code: string) => expect.objectContaining({ code });

describe("checkpoints", () => {
  test("start automatically when the journal has grown, and release its files", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 200; count++) {
      fixture.append(log, { payloadBytes: 600 });
      fixture.settle();
    }
    expect(fixture.wal.stats().journalAppendedBytes).toBeGreaterThan(100_000);
    expect(fixture.wal.stats().journalBytes).toBeLessThan(50_000);
    expect(fixture.offsets(log)).toHaveLength(200);
  });

  test("start early under a moderate load, so that the journal stays small", () => {
    const sizes = { checkpointBytes: 1e6, checkpointIntervalMs: 16_000, inPlaceBytesMin: Number.POSITIVE_INFINITY };
    const fixture = new WalFixture({ options: { ...SMALL, ...sizes } });
    const log = fixture.create();
    for (let count = 0; count < 600; count++) {
      fixture.append(log, { payloadBytes: 600 });
      fixture.scheduler.advance(20);
    }
    expect(fixture.wal.stats().journalAppendedBytes).toBeGreaterThan(400_000);
    expect(fixture.wal.stats().journalBytes).toBeLessThan(100_000);
  });

  test("sync the partition.metadata of a new log without replacing the file", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    const rename = vi.spyOn(fixture.disk, "rename");
    const path = `${WAL_DIRECTORY}/topic-0/partition.metadata`;
    const written = readFile(fixture.disk, path);
    fixture.append(log, {});
    fixture.checkpoint();
    expect(rename.mock.calls.map(([, to]) => to)).not.toContain(path);
    for (let seed = 0; seed < 5; seed++) {
      fixture.cutPower(seed);
      expect(readFile(fixture.disk, path)).toEqual(written);
    }
  });

  test("keep leader-epoch-checkpoint current without a sync of the directory", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    fixture.append(log, {});
    fixture.checkpoint();
    const epochs = () => asciiText(readFile(fixture.disk, fixture.file("leader-epoch-checkpoint")));
    const syncFolder = vi.spyOn(fixture.disk, "syncFolder");
    fixture.append(log, { leaderEpoch: 3 });
    fixture.checkpoint();
    expect(epochs()).toBe("0\n2\n0 0\n3 1\n");
    expect(syncFolder.mock.calls.map(([path]) => path)).not.toContain(`${WAL_DIRECTORY}/topic-0`);
    log.truncateTo(1, fixture.outcomes.done("truncation"));
    fixture.settle();
    fixture.checkpoint();
    expect(epochs()).toBe("0\n1\n0 0\n");
  });

  test("start periodically, but only if something changed", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), {});
    fixture.scheduler.advance(SMALL.checkpointIntervalMs + 1);
    expect(fixture.disk.exists(`${WAL_DIRECTORY}/checkpoint`)).toBe(true);
    // The journal's end is recorded a moment later.
    fixture.scheduler.advance(100);
    const operations = fixture.disk.operations;
    fixture.scheduler.advance(SMALL.checkpointIntervalMs * 10);
    expect(fixture.disk.operations).toBe(operations);
    fixture.wal.deletePartition(fixture.log());
    fixture.scheduler.advance(SMALL.checkpointIntervalMs + 1);
    expect(fixture.disk.operations).toBeGreaterThan(operations + 3);
  });

  test("leave nothing to replay after a clean close", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), { records: 5 }, { records: 5 });
    fixture.close();
    expect(fixture.outcomes.errorOf("close")).toBeNull();
    expect(fixture.disk.openFiles).toBe(0);
    expect(() => fixture.wal.close(() => {})).toThrow(rejection("closed"));
    expect(() => fixture.create(1)).toThrow(rejection("closed"));
    const file = fixture.file(segmentFile(0));
    const lift = fixture.disk.plant({ on: "write", path: file, code: "EIO" });
    fixture.open();
    lift();
    expect(fixture.offsets(fixture.log())).toEqual([0, 5]);
    expect(fixture.log().durableEndOffset).toBe(10);
  });

  test("the final one is abandoned if it takes too long, and the next startup replays the journal", () => {
    const syncMs = 100;
    const fixture = new WalFixture();
    fixture.close();
    const disk = slowLogs(fixture.disk, (ended) => void fixture.scheduler.timers.set(syncMs, ended));
    fixture.open({
      options: { ...SMALL, filesOpenMax: 100, checkpointIntervalMs: 60_000, closingCheckpointMsMax: 1000 },
      disk,
    });
    for (let partition = 0; partition < 50; partition++) fixture.append(fixture.create(partition), { records: 5 });
    fixture.settle();
    const startMs = fixture.scheduler.nowMs();
    fixture.wal.close(fixture.outcomes.done("closed"));
    fixture.scheduler.until(() => fixture.outcomes.names.includes("closed"));
    expect(fixture.scheduler.nowMs() - startMs).toBeLessThan(1000 + 10 * syncMs);
    expect(fixture.outcomes.errorOf("closed")).toBeNull();
    expect(fixture.events.at(-1)).toContain("the next startup will replay the journal");
    expect(fixture.disk.openFiles).toBe(0);
    fixture.cutPower(1);
    for (let partition = 0; partition < 50; partition++) expect(fixture.log(partition).durableEndOffset).toBe(5);
  });

  test("a failed one changes nothing, and the next one catches up", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), { records: 5 });
    fixture.settle();
    const lift = fixture.disk.plant({ on: "rename", path: "checkpoint", code: "EIO" });
    fixture.wal.checkpoint(fixture.outcomes.done("failed"));
    fixture.settle();
    expect(fixture.outcomes.errorOf("failed")).toMatchObject({ code: "EIO" });
    lift();
    fixture.cutPower(3);
    expect(fixture.offsets(fixture.log())).toEqual([0]);
    fixture.checkpoint();
    fixture.cutPower(4);
    expect(fixture.offsets(fixture.log())).toEqual([0]);
  });

  test("concurrent requests both complete; a request during a checkpoint starts another", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), {});
    for (const name of ["first", "second"]) fixture.wal.checkpoint(fixture.outcomes.done(name));
    fixture.settle();
    expect(fixture.outcomes.names).toEqual(["0:0", "first", "second"]);
  });

  test.each([
    ["a flipped bit", (bytes: Uint8Array) => bytes.map((byte, at) => (at === 40 ? byte ^ 4 : byte))],
    ["truncation", (bytes: Uint8Array) => bytes.subarray(0, 30)],
    ["nothing", () => new Uint8Array(0)],
    ["another version", (bytes: Uint8Array) => bytes.map((byte, at) => (at === 4 ? 9 : byte))],
  ])("corrupted by %s are replaced by their copy, and reported if that is corrupt too", (_what, corrupt) => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), {});
    fixture.close();
    const path = `${WAL_DIRECTORY}/checkpoint`;
    const damage = (file: string) => fixture.disk.place(file, Uint8Array.from(corrupt(fixture.disk.contents(file))));
    // Each start writes the corrupt file again, so the next one can lose the other.
    for (const file of [path, `${path}.copy`, path]) {
      damage(file);
      fixture.open();
      fixture.settle();
      expect(fixture.offsets(fixture.log())).toEqual([0]);
      fixture.scheduler.clear();
      fixture.disk.restartProcess();
    }
    expect(fixture.events.filter((event) => event.includes("its copy is used"))).toHaveLength(2);
    for (const file of [path, `${path}.copy`]) damage(file);
    const operations = fixture.disk.operations;
    expect(() => fixture.open()).toThrow(expect.objectContaining({ code: "checkpointDamaged", file: path }));
    expect(fixture.disk.operations).toBe(operations);
  });

  test("a missing one is detected if the journal was released", () => {
    const fixture = new WalFixture();
    const log = fixture.create();
    for (let count = 0; count < 50; count++) {
      fixture.append(log, { payloadBytes: 600 });
      fixture.settle();
    }
    fixture.close();
    for (const name of ["checkpoint", "checkpoint.copy"]) fixture.disk.remove(`${WAL_DIRECTORY}/${name}`);
    expect(() => fixture.open()).toThrow(rejection("journalDamaged"));
  });

  test("a copy leads to the records that only the journal has", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), {}, {});
    fixture.checkpoint();
    // Otherwise the power failure would lose the new copy too.
    fixture.disk.syncFolderNow(WAL_DIRECTORY);
    fixture.log().deleteBefore(1, () => {});
    fixture.append(fixture.log(), {});
    fixture.settle();
    fixture.scheduler.clear();
    fixture.disk.restart(1, "nothing");
    fixture.disk.remove(`${WAL_DIRECTORY}/checkpoint`);
    fixture.open();
    expect(fixture.events.join()).toContain("its copy is used");
    expect(fixture.offsets(fixture.log())).toEqual([1, 2]);
  });

  test("a copy that an earlier release has left stale is not used", () => {
    const fixture = new WalFixture();
    fixture.append(fixture.create(), {});
    fixture.checkpoint();
    const stale = fixture.disk.contents(`${WAL_DIRECTORY}/checkpoint.copy`).slice();
    fixture.append(fixture.log(), {});
    fixture.close();
    fixture.disk.place(`${WAL_DIRECTORY}/checkpoint.copy`, stale);
    fixture.disk.remove(`${WAL_DIRECTORY}/checkpoint`);
    expect(() => fixture.open()).toThrow(rejection("checkpointDamaged"));
  });
});
