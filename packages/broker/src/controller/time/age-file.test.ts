import { readFile, Scope, withFile } from "@chronik/wal/internal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, it, vi } from "vitest";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { AgeFile } from "./age-file.ts";

const PATH = "/data/ages";

function setUp() {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  const logger = new RecordingLogger();
  disk.makeFolder("/data");
  disk.syncFolderNow("/");
  const open = () => new AgeFile({ disk, logger }, "/data");
  const file = open();
  const save = (entries: Record<string, unknown>) => {
    for (const [key, value] of Object.entries(entries)) file.set(key, value);
    file.save({ syncs: true });
    scheduler.advance(1000);
  };
  return { scheduler, disk, logger, file, save, stored: () => Object.fromEntries(open().entries) };
}

it("keeps the last value of each key across a power failure", () => {
  const { disk, save, stored } = setUp();
  save({ a: 1, b: [2], c: 3 });
  save({ a: 4, c: null });
  disk.restart(1);
  expect(stored()).toEqual({ a: 4, b: [2] });
});

it("skips a save with a flipped bit as a whole, and keeps the later ones", () => {
  const { disk, logger, save, stored } = setUp();
  save({ a: 1, b: 1 });
  const from = readFile(disk, PATH).length;
  save({ a: 2, b: 2 });
  const intact = readFile(disk, PATH);
  save({ c: 3 });
  for (let at = from + 1; at < intact.length; at++) {
    withFile(disk, PATH, "open", (file) => file.write([intact.with(at, intact[at]! ^ 1)], 0));
    expect(stored()).toEqual({ a: 1, b: 1, c: 3 });
  }
  expect(logger.lines[0]!.message).toContain("corrupt");
});

it("writes only what has changed, and stays small", () => {
  const { scheduler, disk, file, save, stored } = setUp();
  const large = "x".repeat(100_000);
  save({ large });
  save({ small: 0 });
  expect(readFile(disk, PATH).length).toBeLessThan(100_100);
  const scope = new Scope({ ...scheduler.timers, defer: (callback) => scheduler.defer(callback) });
  for (let count = 1; count <= 50; count++) {
    save({ small: `${count}`.repeat(5000) });
    scope.run(file.compact());
    scheduler.advance(1000);
  }
  expect(readFile(disk, PATH).length).toBeLessThan(300_000);
  expect(stored()).toEqual({ large, small: "50".repeat(5000) });
});

it("warns once while it cannot write, and then stores what it has missed", () => {
  const { disk, logger, save, stored } = setUp();
  save({ a: 1 });
  const broken = vi.spyOn(disk, "open").mockImplementation(() => {
    throw new Error("ENOSPC");
  });
  save({ a: 2 });
  save({ b: 3 });
  broken.mockRestore();
  save({});
  expect(stored()).toEqual({ a: 2, b: 3 });
  expect(logger.lines).toHaveLength(1);
});
