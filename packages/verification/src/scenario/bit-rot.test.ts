import { encodeBatch, stampBaseOffset } from "@chronik/kafka-protocol";
import { CorruptionError, Journal } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, test } from "vitest";
import { corruptSegment, pickJournalCorruption, pickSegmentCorruption } from "./bit-rot.ts";

/** Returns a node's journal after the given number of syncs. */
function journalOf(groups: number) {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  disk.syncFolderNow("/");
  const open = () =>
    Journal.open(
      {
        disk,
        directory: "/data/journal",
        defer: (callback) => scheduler.defer(callback),
        timers: scheduler.timers,
        options: { fileBytes: 16_384, firstFileBytes: 16_384, readyFilesMax: 1 },
        onFailure: (error) => {
          throw error;
        },
      },
      () => {},
    );
  const journal = open();
  for (let group = 0; group < groups; group++) {
    journal.append({ stream: 1, kind: 1, buffers: [new Uint8Array(700).fill(group)] }, () => {});
    scheduler.drain();
  }
  disk.restartProcess();
  return { disk, open };
}

test("a nearly empty journal has no middle to corrupt", () => {
  expect(pickJournalCorruption(journalOf(1).disk, new SeededRandom(1))).toBeNull();
});

test("corruption is detected or harmless, and never mistaken for a torn tail", () => {
  let noticed = 0;
  for (let seed = 0; seed < 60; seed++) {
    const { disk, open } = journalOf(12);
    const rot = pickJournalCorruption(disk, new SeededRandom(seed))!;
    disk.rot(rot.path, rot.position, rot.mask);
    try {
      // One group for each append, and one for the first opening.
      expect(open().lastSequence).toBeGreaterThan(12);
    } catch (error) {
      expect(error).toBeInstanceOf(CorruptionError);
      noticed++;
    }
  }
  expect(noticed).toBeGreaterThan(20);
});

describe("a segment", () => {
  const path = "/data/topic-0/00000000000000000000.log";
  const diskWith = (bytes: Uint8Array) => {
    const disk = new SimDisk(new SimScheduler(new SeededRandom(1)));
    for (const directory of ["/data/journal", "/data/topic-0"]) disk.makeFolder(directory);
    disk.place(path, bytes);
    return disk;
  };
  const batch = () => {
    const bytes = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(40) }] });
    stampBaseOffset(bytes, 0, 0);
    return bytes;
  };

  test("that is empty cannot be corrupted", () => {
    expect(pickSegmentCorruption(diskWith(new Uint8Array(0)), new SeededRandom(1))).toBeNull();
  });

  test("is corrupted only in complete batches, not in one whose header is not written yet", () => {
    const whole = batch();
    const disk = diskWith(Uint8Array.of(...whole, ...new Uint8Array(61), ...new Uint8Array(200).fill(7)));
    const random = new SeededRandom(2);
    const found = Array.from({ length: 20 }, () => pickSegmentCorruption(disk, random)!);
    for (const rot of found) if ("position" in rot) expect(rot.position).toBeLessThan(whole.length);
    expect(found.some((rot) => "position" in rot)).toBe(true);
  });

  test("is corrupted in its size, a header or a payload, and reports when it was repaired", () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 60; seed++) {
      const random = new SeededRandom(seed);
      const disk = diskWith(batch());
      const rot = pickSegmentCorruption(disk, random)!;
      const isThere = corruptSegment(disk, rot, random);
      if ("lost" in rot) {
        seen.add(rot.lost);
        expect([isThere(), disk.exists(path)]).toEqual([false, rot.lost === "end"]);
        continue;
      }
      seen.add(rot.position < 12 ? "header" : "rest");
      expect([isThere(), Buffer.compare(disk.contents(path), batch()) === 0]).toEqual([true, false]);
      disk.place(path, batch());
      expect(isThere()).toBe(false);
    }
    expect([...seen].sort()).toEqual(["all", "end", "header", "rest"]);
  });
});
