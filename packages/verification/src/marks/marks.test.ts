import { describe, expect, it } from "vitest";
import { Marks } from "./marks.ts";

function pass(mark: string): void {
  SIMULATION: globalThis.chronikSometimes?.(mark);
}

describe("Marks", () => {
  it("are counted only while counting is active", () => {
    const marks = new Marks();
    pass("a");
    const result = marks.counting(() => {
      pass("a");
      pass("b");
      pass("a");
      return 7;
    });
    pass("b");
    expect(result).toBe(7);
    expect([...marks.counts]).toEqual([
      ["a", 2],
      ["b", 1],
    ]);
  });

  it("stop counting when the body throws, and cannot be nested", () => {
    const marks = new Marks();
    expect(() => marks.counting(() => new Marks().counting(() => {}))).toThrow("already");
    expect(globalThis.chronikSometimes).toBeUndefined();
  });

  it("accumulate over runs and report those that no run reached", () => {
    const marks = new Marks();
    marks.add([["a", 2]]);
    marks.add(
      new Map([
        ["a", 1],
        ["b", 5],
      ]),
    );
    expect(marks.counts.get("a")).toBe(3);
    expect(marks.unreached(["c", "a", "b", "d"])).toEqual(["c", "d"]);
  });
});
