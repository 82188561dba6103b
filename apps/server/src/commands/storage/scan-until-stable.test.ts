import { describe, expect, it } from "vitest";
import { scanUntilStable } from "./scan-until-stable.ts";

/** Returns or throws the given results in order, then repeats the last. */
function scans(...found: (readonly string[] | Error)[]) {
  let count = 0;
  let pauses = 0;
  const scan = () => {
    const now = found[Math.min(count++, found.length - 1)]!;
    if (now instanceof Error) throw now;
    return { result: now.join(), problems: now };
  };
  const pause = () => {
    pauses++;
    return Promise.resolve();
  };
  return { run: () => scanUntilStable(scan, pause), counts: () => ({ count, pauses }) };
}

const missing = Object.assign(new Error("gone"), { code: "ENOENT" });

describe("scanUntilStable", () => {
  it("accepts a clean result immediately", async () => {
    const { run, counts } = scans([]);
    expect(await run()).toBe("");
    expect(counts()).toEqual({ count: 1, pauses: 0 });
  });

  it("reports a problem that is found twice", async () => {
    const { run, counts } = scans(["a", "b"]);
    expect(await run()).toBe("a,b");
    expect(counts()).toEqual({ count: 2, pauses: 1 });
  });

  it("ignores a problem that disappears on the next scan", async () => {
    expect(await scans(["a", "b"], ["b"]).run()).toBe("b");
    expect(await scans(["a"], []).run()).toBe("");
  });

  it("rescans after a new problem, up to a limit", async () => {
    const { run, counts } = scans(["a"], ["b"], ["c"], ["d"], ["e"], ["f"]);
    expect(await run()).toBe("e");
    expect(counts()).toEqual({ count: 5, pauses: 4 });
  });

  it("rescans if a file was renamed, up to a limit", async () => {
    expect(await scans(missing, []).run()).toBe("");
    expect(await scans(missing, ["a"], ["a"]).run()).toBe("a");
    await expect(scans(missing).run()).rejects.toBe(missing);
  });

  it("rethrows any other error immediately", async () => {
    const { run, counts } = scans(new Error("EIO"));
    await expect(run()).rejects.toThrow("EIO");
    expect(counts()).toEqual({ count: 1, pauses: 0 });
  });
});
