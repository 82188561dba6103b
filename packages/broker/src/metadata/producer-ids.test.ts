import { SeededRandom } from "@chronik/wal/testing";
import { describe, expect, it } from "vitest";
import { levelOf } from "./command-table.ts";
import { LEVELS } from "./feature-level.ts";
import { ProducerIds } from "./producer-ids.ts";
import { TestCluster } from "./testing/cluster.ts";

const NOW_MS = 1_800_000_000_000;
const YEAR_MS = 365 * 86_400_000;

/** Returns a cluster, and a function that starts a process with the given clock and takes ids from it. */
function setUp() {
  const cluster = new TestCluster();
  const random = new SeededRandom(1);
  const issue = (nowMs: number, { count = 1, isTrusted = true } = {}): number[] => {
    const ids = new ProducerIds({
      propose: (command, _, done) => {
        expect(levelOf(command)).toBe(LEVELS.oldest);
        done(cluster.apply(command));
      },
      image: () => cluster.image,
      clock: { nowMs: () => nowMs, isTrusted },
      random,
    });
    const issued: number[] = [];
    for (let n = 0; n < count; n++) ids.allocate((_, producerId) => issued.push(producerId));
    return issued;
  };
  return { cluster, issue };
}

describe("producer ids", () => {
  it("start at the current time, and are consecutive while the clock does not advance", () => {
    const issued = setUp().issue(NOW_MS, { count: 2500 });
    expect(issued).toEqual(Array.from({ length: 2500 }, (_, n) => NOW_MS * 1000 + n));
  });

  it.each([
    { when: "the clock is correct", backupMs: NOW_MS, lostMs: NOW_MS + 1000, restoredMs: NOW_MS + 2000 },
    { when: "the clock was once far ahead", backupMs: NOW_MS + YEAR_MS, lostMs: NOW_MS, restoredMs: NOW_MS + 1000 },
    { when: "the clock is reset to 1970", backupMs: NOW_MS, lostMs: NOW_MS + 1000, restoredMs: 0 },
    { when: "the clock is always in 1970", backupMs: 0, lostMs: 0, restoredMs: 0 },
  ])("are not reused after a restore when $when", ({ backupMs, lostMs, restoredMs }) => {
    const { cluster, issue } = setUp();
    const issued = issue(backupMs, { count: 1500 });
    const backup = cluster.image;
    issued.push(...issue(lostMs, { count: 1500 }));
    cluster.image = backup;
    issued.push(...issue(restoredMs, { count: 1500 }));
    expect(new Set(issued).size).toBe(4500);
  });

  it.each([
    { clock: "is not confirmed by other nodes", nowMs: NOW_MS + YEAR_MS, isTrusted: false },
    { clock: "would exhaust the id space", nowMs: 300 * YEAR_MS, isTrusted: true },
  ])("ignore a clock that $clock", ({ nowMs, isTrusted }) => {
    const { issue } = setUp();
    const [before] = issue(NOW_MS);
    const [after] = issue(nowMs, { isTrusted });
    expect(after).toBeGreaterThan(before!);
    expect(after).toBeLessThanOrEqual(before! + 1000 + 2 ** 32);
  });

  it("stay close to the clock when nodes differ by a few seconds", () => {
    const { issue } = setUp();
    issue(NOW_MS + 5000);
    expect(issue(NOW_MS)[0]).toBeLessThan((NOW_MS + 10_002) * 1000);
  });

  it("stay above the ids of an imported Kafka cluster even if the clock is in 1970", () => {
    expect(setUp().issue(0)[0]).toBeGreaterThan(2 ** 50);
  });
});
