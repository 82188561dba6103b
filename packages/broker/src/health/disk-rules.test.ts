import { expect, it } from "vitest";
import { checkDisk } from "./disk-rules.ts";

const HEALTHY = { isFull: () => false, readVolume: () => ({ usableBytes: 1e12 }) };

it("reports rejected writes although the data directory has free space", () => {
  expect([...checkDisk(2, HEALTHY)]).toEqual([]);
  expect([...checkDisk(2, { ...HEALTHY, isFull: () => true })]).toMatchObject([
    { kind: "fullDisk", isProblem: true, isLocal: true, message: "the disk of node 2 is full" },
  ]);
});

it("reports a file system that cannot be queried, with the reason", () => {
  const readVolume = () => {
    throw new Error("EIO");
  };
  expect([...checkDisk(2, { ...HEALTHY, readVolume })]).toMatchObject([
    { kind: "failedDirectory", isProblem: true, advice: expect.stringContaining("EIO") },
  ]);
});
