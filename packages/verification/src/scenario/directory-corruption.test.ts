import { SeededRandom, SimDisk } from "@chronik/wal/testing";
import { expect, test } from "vitest";
import { corruptDirectory, DIRECTORY_PARTS } from "./directory-corruption.ts";

const NOTHING_WAITS = { complete: () => {} };
const JOURNAL = "/data/journal/00000000000000000001.journal";
const FILES = [
  JOURNAL,
  "/data/raft/00000000000000000001.journal",
  "/data/checkpoint",
  "/data/meta.properties",
  "/data/memory",
  ...["00000000000000000000.log", "00000000000000000000.index", "00000000000000000004.snapshot"].map(inTopic),
  ...["leader-epoch-checkpoint", "partition.metadata"].map(inTopic),
];

function inTopic(name: string): string {
  return `/data/orders-0/${name}`;
}

/** Creates a disk on which every file contains the text, followed by preallocated space. */
function diskWith(text: string): SimDisk {
  const disk = new SimDisk(NOTHING_WAITS);
  for (const directory of ["/data/journal", "/data/raft", "/data/orders-0"]) disk.makeFolder(directory);
  for (const path of FILES) disk.place(path, Buffer.concat([Buffer.from(text), new Uint8Array(8)]));
  disk.syncFolderNow("/");
  return disk;
}

const textIn = (disk: SimDisk, path: string) => Buffer.from(disk.contents(path)).toString().replaceAll("\0", "");

test("each part of a directory can be removed without affecting the others", () => {
  const missing = DIRECTORY_PARTS.map((part) => {
    const disk = diskWith("new");
    corruptDirectory(disk, { part, how: "missing", before: diskWith("old"), random: new SeededRandom(1) });
    disk.restart(1, "nothing");
    return FILES.filter((path) => !disk.exists(path));
  });
  expect(missing.every(({ length }) => length === 1)).toBe(true);
  expect(missing.flat().sort()).toEqual([...FILES].sort());
});

test.each([
  ["empty", ""],
  ["half", "ne"],
  ["old", "old!"],
] as const)("a file is %s", (how, text) => {
  const disk = diskWith("new!");
  const done = corruptDirectory(disk, { part: "journal", how, before: diskWith("old!"), random: new SeededRandom(1) });
  expect(done).toBe(`${JOURNAL}: ${how}`);
  expect(textIn(disk, JOURNAL)).toBe(text);
});

test("an unchanged file has no older version", () => {
  const [disk, before] = [diskWith("same"), diskWith("same")];
  expect(corruptDirectory(disk, { part: "meta", how: "old", before, random: new SeededRandom(1) })).toBeNull();
});
