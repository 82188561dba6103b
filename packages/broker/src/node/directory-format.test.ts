import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, test } from "vitest";
import { DirectoryFormat } from "./directory-format.ts";

const PATH = "/data/meta.properties";
const TEXT = "# Whose\nversion=1\ncluster.id=c\nchronik.format.version=1\nnode.id=1\n";

function machine(text: string | null) {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  if (text !== null) disk.place(PATH, new TextEncoder().encode(text));
  disk.syncFolderNow("/");
  const read = () => new TextDecoder().decode(disk.contents(PATH));
  return { scheduler, disk, read, format: new DirectoryFormat(disk, "/data") };
}

test("the format version is raised and lowered durably, and other properties are kept", () => {
  const { scheduler, disk, read, format } = machine(TEXT);
  const errors: (Error | null)[] = [];
  format.raise((error) => errors.push(error));
  expect(errors).toEqual([]);
  scheduler.drain();
  expect(errors).toEqual([null]);
  disk.restart(1, "nothing");
  expect(read()).toBe(TEXT.replace("format.version=1", "format.version=2"));
  format.lower((error) => errors.push(error));
  scheduler.drain();
  expect(errors).toEqual([null, null]);
  disk.restart(2, "nothing");
  expect(read()).toBe(TEXT);
  expect(disk.list("/data")).toEqual(["meta.properties"]);
});

test("earlier releases stay locked out while the directory has a truncation mark", () => {
  const { scheduler, disk, read, format } = machine(TEXT);
  const mark = `/data/truncated.${"a".repeat(32)}.0`;
  const versionAfter = (change: "raise" | "lower" | "raiseForTruncation") => {
    format[change]((error) => expect(error).toBeNull());
    scheduler.drain();
    return /format\.version=(\d)/.exec(read())![1];
  };
  expect(versionAfter("raiseForTruncation")).toBe("3");
  disk.open(mark, "create").close();
  expect([versionAfter("raise"), versionAfter("lower")]).toEqual(["3", "3"]);
  disk.remove(mark);
  expect(versionAfter("lower")).toBe("1");
});

test("a directory without the file does not get one", () => {
  const { disk, format } = machine(null);
  const errors: (Error | null)[] = [];
  format.raise((error) => errors.push(error));
  format.lower((error) => errors.push(error));
  expect([errors, disk.list("/data")]).toEqual([[null, null], []]);
});

test("a disk error is reported and leaves the file unchanged", () => {
  const { scheduler, disk, read, format } = machine(TEXT);
  const errors: (Error | null)[] = [];
  for (const on of ["create", "write", "datasync", "rename", "syncFolder"] as const) {
    const lift = disk.plant({ on, code: "ENOSPC" });
    format.raise((error) => errors.push(error));
    scheduler.drain();
    lift();
    if (on !== "syncFolder") expect(read()).toBe(TEXT);
  }
  expect(errors).toEqual(Array.from({ length: 5 }, () => expect.objectContaining({ code: "ENOSPC" })));
});

test("a change of the version does not copy corrupt bytes", () => {
  const { scheduler, disk, read, format } = machine(TEXT);
  disk.rot(PATH, TEXT.indexOf("node.id"));
  format.raise(() => {});
  format.rewrite(() => {});
  scheduler.drain();
  expect(read()).toBe(TEXT.replace("format.version=1", "format.version=2"));
});
