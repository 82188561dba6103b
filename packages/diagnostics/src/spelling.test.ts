import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { editDistance, isSimilar, nearestName } from "./spelling.ts";

/** Literal implementation of the definition, used as a reference. */
function slowDistance(from: string, to: string): number {
  if (from === "" || to === "") return from.length + to.length;
  const replaced = slowDistance(from.slice(1), to.slice(1)) + (from[0] === to[0] ? 0 : 1);
  const isSwap = from[0] === to[1] && from[1] === to[0];
  const swapped = isSwap ? slowDistance(from.slice(2), to.slice(2)) + 1 : replaced;
  return Math.min(replaced, swapped, slowDistance(from.slice(1), to) + 1, slowDistance(from, to.slice(1)) + 1);
}

it("editDistance matches the reference implementation", () => {
  const word = fc.string({ unit: fc.constantFrom("a", "b", "."), maxLength: 5 });
  fc.assert(fc.property(word, word, (from, to) => editDistance(from, to) === slowDistance(from, to)));
});

describe("nearestName", () => {
  const names = ["listeners", "log.dirs", "min.insync.replicas", "node.id"];

  it.each([
    ["lisseners", "listeners"],
    ["Listeners", "listeners"],
    ["min.insync.replica", "min.insync.replicas"],
    ["nodeid", "node.id"],
    ["log.dris", "log.dirs"],
    ["insync.min.replicas", "min.insync.replicas"],
  ])("%s → %s", (name, expected) => expect(nearestName(name, names)).toBe(expected));

  it.each(["retention.ms", "x", "zookeeper.connect"])("%s → nothing", (name) =>
    expect(nearestName(name, names)).toBeUndefined(),
  );
});

it.each([
  ["segmentBytse", "segmentBytes", true],
  ["maxSegmentBytes", "segmentBytesMax", true],
  ["clock", "block", true],
  ["disk", "risk", false],
  ["logger", "limits", false],
])("isSimilar(%s, %s) is %s", (given, name, expected) => expect(isSimilar(given, name)).toBe(expected));
