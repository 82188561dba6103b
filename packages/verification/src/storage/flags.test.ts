import { describe, expect, test } from "vitest";
import { FlagError } from "../command/arguments.ts";
import { parseBitflipFlags, parseCrashFlags } from "./flags.ts";

describe("flags of wal:crash", () => {
  test("default to 100,000 states, starting at seed 1", () => {
    expect(parseCrashFlags([])).toMatchObject({ mode: "states", from: 1, states: 100_000 });
  });

  test("select a single seed, injected bugs or help", () => {
    expect(parseCrashFlags(["--seed", "17"])).toMatchObject({ mode: "seed", seed: 17 });
    expect(parseCrashFlags(["--bugs", "--only", "torn", "--seeds", "5"])).toMatchObject({
      mode: "bugs",
      only: "torn",
      seeds: 5,
    });
    expect(parseCrashFlags(["--help"]).mode).toBe("help");
  });

  test.each([
    [["--states", "0"], "--states takes"],
    [["--jobs", "two"], "--jobs takes"],
    [["--seed", "1", "--from", "2"], "--from cannot be used with --seed"],
    [["--bugs", "--states", "5"], "--states cannot be used with --bugs"],
    [["--only", "x"], "--only requires --bugs"],
    [["--what"], "Unknown option"],
    [["stray"], "Unexpected argument"],
  ])("%j is rejected", (args, message) => {
    expect(() => parseCrashFlags(args)).toThrow(FlagError);
    expect(() => parseCrashFlags(args)).toThrow(message);
  });
});

describe("flags of wal:bitflip", () => {
  test("default to all bits", () => {
    expect(parseBitflipFlags([])).toMatchObject({ mode: "slice", slice: 1, slices: 1 });
    expect(parseBitflipFlags(["--slice", "3/16"])).toMatchObject({ slice: 3, slices: 16 });
  });

  test.each(["0/4", "5/4", "1", "1/0", "a/b"])("a slice of %s is rejected", (slice) => {
    expect(() => parseBitflipFlags(["--slice", slice])).toThrow(FlagError);
  });
});
