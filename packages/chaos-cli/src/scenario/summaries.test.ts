import { describe, expect, it } from "vitest";
import { requireFiles } from "../crowd/remote-crowd.ts";
import { offsetProblems } from "./cold.ts";
import { judge } from "./crowd.ts";
import { FAULTS } from "./faults.ts";
import { formatFaultResults } from "./random-faults.ts";
import { formatErrors } from "./rolling.ts";
import { formatIdle } from "./scale.ts";
import { locateSubjects } from "./schemas.ts";
import { TRANSACTION_FAULTS } from "./transaction-faults.ts";

describe("scenario summaries", () => {
  it("soak: one line per kind of fault, including those never injected", () => {
    const fault = "kill -9 of a leader";
    const lines = formatFaultResults(FAULTS, [
      { fault, killed: 1, gapMs: 300, syncMs: 1 },
      { fault, killed: 1, gapMs: 500, syncMs: 1 },
    ]);
    expect(lines[0]).toBe("kill -9 of a leader: 2 times, median 400 ms, worst 500 ms");
    expect(lines[1]).toBe("kill -9 of a follower: none");
    expect(lines).toHaveLength(9);
    expect(formatFaultResults(FAULTS, [{ fault, killed: 1, gapMs: 300 }])[0]).toContain(": 1 time, ");
  });

  it("transactions: one line per kind of fault", () => {
    const fault = "kill -9 of a producer";
    const results = [300, 500].map((gapMs) => ({ fault, killed: 1, gapMs }));
    expect(formatFaultResults(TRANSACTION_FAULTS, results)).toContain(`${fault}: 2 times, median 400 ms, worst 500 ms`);
  });

  it("rolling: the errors that producers retried", () => {
    expect(formatErrors({ counts: new Map(), inARowMax: 0 })).toBe("producers saw no error");
    expect(formatErrors({ counts: new Map([["no leader", 7]]), inARowMax: 1 })).toBe(
      "producers retried, at most 1 time per request: 7 × no leader",
    );
  });

  it("scale: resource usage, or that it is unavailable", () => {
    const usage = { cpuMs: 1, residentBytes: 110e6, residentBytesPeak: 120e6 };
    expect(formatIdle([{ nodeId: 1, cpuPercent: 1.26, usage }])).toBe("1.3 % of a core, 110 MB");
    expect(formatIdle([])).toBe("resource usage is available only on Linux");
  });

  it("crowd: fails if the 99th percentile more than doubles, but not for a single outlier", () => {
    const calm = Array.from({ length: 1000 }, (_, index) => (index < 980 ? 1 : 10));
    const slower = (factor: number) => [...calm.map((ms) => ms * factor), 5000];
    expect(judge(calm, slower(1.9))).toMatchObject({ passed: true, tookMs: 19 });
    expect(judge(calm, slower(2.1))).toMatchObject({ passed: false, details: { calmMs: 10, crowdedMs: 21 } });
    expect(judge(calm, slower(2.1)).summary).toContain("10.0 ms alone, 21.0 ms in the crowd: × 2.10");
  });

  it("crowd: reports an open file limit that is too low", () => {
    expect(() => requireFiles(5600, 1024)).toThrow("ulimit -n 5900");
    expect(() => requireFiles(5600, 20_000)).not.toThrow();
  });
});

it("names the affected subjects and their offsets in the registry's log", () => {
  const log = [{ offset: 7, value: JSON.stringify({ subject: "s1", version: 1, id: 2 }) }];
  expect(locateSubjects({ lost: ["s1", "s2"], stale: [] }, log).phrases).toEqual([
    "lost: s1, s2 at _schemas partition 0 offset 7 (1 without a known offset)",
  ]);
});

it("cold blames the coordinator for a lost commit, but not for the reset that KafkaJS commits", () => {
  const problems = (committed: number) => offsetProblems("t", { committed, acknowledged: 57, attempted: 58 });
  expect([problems(57), problems(58)]).toEqual([[], []]);
  expect(problems(56)).toEqual(["the group's offset for t partition 0 is 56, but 57 was committed"]);
  expect(problems(-2)).toEqual(["the log of t lost records that the consumer had already read"]);
});
