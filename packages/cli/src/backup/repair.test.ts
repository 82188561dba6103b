import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { createRestorePoint, discardDeletedTopics, type repairBackup } from "@chronik/kafka-protocol/internal";
import { beforeEach, expect, test, vi } from "vitest";
import { type RepairFlags, repairCluster } from "./repair.ts";

type RepairRequest = RequestOf<typeof repairBackup>;

beforeEach(() => {
  const cache = mkdtempSync(join(tmpdir(), "chronik-cache-"));
  vi.stubEnv("XDG_CACHE_HOME", cache);
  return () => rmSync(cache, { recursive: true });
});

const OK = { errorCode: 0, failure: null };
const CLEAN = { isDone: true, checkedBytes: 0, totalBytes: 0, repaired: [], lost: [], recorded: [], problem: null };
const TIME = "1970-01-01T00:00:01.000Z";
const range = (firstOffset: number, endOffset: number) => ({ firstOffset, endOffset });
const failure = (message: string) => ({ failure: { message, isTransient: false } });

/** In orders-1, offsets 0 to 4 can be repaired, and 10 to 19 are lost. */
function damaged({ partition, gaps }: RepairRequest): object {
  if (partition !== 1) return {};
  if (gaps.length > 0) return { recorded: gaps };
  const lost = [{ ...range(10, 20), reason: "object a is missing" }];
  return { repaired: [{ ...range(0, 5), source: "the leader's log" }], lost };
}

interface Scenario {
  readonly repair?: (request: RepairRequest) => object | Promise<object>;
  readonly point?: (full: boolean) => object;
  /** The leaders of the partitions of the only topic. */
  readonly leaders?: readonly number[];
  /** What the user types. Without it, there is no terminal. */
  readonly reply?: string;
  /** The names of the deleted topics that wait for the backup, which are also their ids. */
  readonly deleted?: readonly string[];
}

function fixture(scenario: Scenario = {}) {
  const { repair = damaged, point = () => ({}), leaders = [1, 1], reply, deleted } = scenario;
  const repairs: RepairRequest[] = [];
  const points: boolean[] = [];
  const partitions = leaders.map((leaderId, partitionIndex) => ({ leaderId, partitionIndex }));
  const cluster = {
    describe: async () => ({ topics: [{ name: "orders", topicId: "id", partitions }] }),
    async request(_to: unknown, api: unknown, request: RepairRequest & { full: boolean }) {
      if (api === discardDeletedTopics) {
        expect(request).toEqual({ topicIds: [] });
        return { ...OK, remaining: (deleted ?? []).map((topic) => ({ topic, topicId: topic })) };
      }
      if (api === createRestorePoint) {
        points.push(request.full);
        return { ...OK, timeMs: 1000, ...point(request.full) };
      }
      repairs.push(request);
      return { ...OK, ...CLEAN, needsFullBackup: false, ...(await repair(request)) };
    },
    checkResponse(_api: unknown, _what: unknown, { errorCode }: { errorCode: number }) {
      if (errorCode !== 0) throw new Error(`error ${errorCode}`);
    },
  };
  const printed: unknown[] = [];
  const print = (value: unknown) => void printed.push(value);
  const input = Object.assign(new PassThrough().end(reply), { isTTY: reply !== undefined });
  const terminal = { input, output: new PassThrough() };
  const run = (flags: Partial<RepairFlags> = {}) =>
    repairCluster(cluster as never, { topic: [], ...flags }, { line: print, json: print }, terminal);
  return { run, printed, repairs, points, withGaps: () => repairs.filter(({ gaps }) => gaps.length > 0) };
}

test("prints what is repaired and lost, records the gaps under a new id once confirmed, and stores a point", async () => {
  const { run, printed, repairs, points, withGaps } = fixture({ reply: "y\n" });
  expect(await run()).toBe(0);
  expect(printed).toEqual([
    "orders-1: repaired offsets 0 to 4 from the leader's log",
    "orders-1: LOST offsets 10 to 19: object a is missing",
    expect.stringMatching(/check remote.storage.url.*put the objects back/),
    "orders-1: recorded offsets 10 to 19 as a gap",
    `stored the restore point of ${TIME}`,
    expect.stringContaining("chronik partitions acknowledge-loss"),
    "the backup of 2 partitions has no damage left",
  ]);
  expect(withGaps()).toMatchObject([{ partition: 1, dryRun: false, gaps: [range(10, 20)] }]);
  expect(new Set(repairs.map(({ id }) => id)).size).toBe(3);
  expect(points).toEqual([false]);
});

test("repairs all partitions of a deleted topic that waits for the backup", async () => {
  const repair = (request: RepairRequest) => ({ ...damaged(request), partitionCount: 3 });
  const { run, printed, repairs } = fixture({ repair, deleted: ["old", "other"] });
  expect(await run({ topic: ["old"], yes: true })).toBe(0);
  expect(repairs.map(({ topicId, partition }) => `${topicId}-${partition}`)).toEqual([
    "old-0",
    "old-1",
    "old-2",
    "old-1",
  ]);
  expect(printed).toContain("old-1 (deleted): recorded offsets 10 to 19 as a gap");
  expect(printed.join()).not.toContain("acknowledge");
});

test.each([
  ["is removed meanwhile", 0],
  ["still waits", 1],
])("counts a failure in a deleted topic that %s with the exit code %i", async (_name, code) => {
  const deleted = ["old"];
  const repair = (request: RepairRequest) => {
    if (request.gaps.length === 0) return { ...damaged(request), partitionCount: 2 };
    deleted.length = code;
    return failure("the topic was deleted");
  };
  expect(await fixture({ repair, deleted }).run({ topic: ["old"], yes: true })).toBe(code);
});

test("records no gap if the user declines, but stores the repairs", async () => {
  const { run, printed, points, withGaps } = fixture({ reply: "n\n" });
  expect(await run()).toBe(1);
  expect([withGaps(), points]).toEqual([[], [false]]);
  expect(printed.at(-1)).toBe("the backup is DAMAGED or unchecked in 1 of 2 partitions");
});

test("needs --yes in a script, also with --json", async () => {
  const { run, printed, withGaps } = fixture();
  const stderr = vi.spyOn(process.stderr, "write").mockReturnValue(true);
  await expect(run({ json: true }).finally(() => stderr.mockRestore())).rejects.toThrow(/10 lost offsets.*--yes/);
  expect(withGaps()).toEqual([]);
  expect(await run({ json: true, yes: true })).toBe(0);
  expect(printed).toMatchObject([
    { intact: false, time: TIME, findings: [{ partition: 1, lost: [range(10, 20)], recorded: [] }] },
    { intact: true, partitions: 2, findings: [{ topic: "orders", lost: [], recorded: [range(10, 20)] }] },
  ]);
});

test("changes nothing in a dry run, and counts what it would repair as damage", async () => {
  const { run, printed, repairs, points } = fixture({ repair: (request) => ({ ...damaged(request), lost: [] }) });
  expect(await run({ dryRun: true, yes: true })).toBe(1);
  expect(printed).toContain("orders-1: would repair offsets 0 to 4 from the leader's log");
  expect([repairs.map(({ dryRun }) => dryRun), points]).toEqual([[true, true], []]);
});

test("keeps as lost what the leader has not recorded", async () => {
  const partly = { lost: [{ ...range(10, 20), reason: "missing" }], recorded: [range(12, 15)] };
  const { run, printed } = fixture({ repair: (request) => (request.gaps.length > 0 ? partly : damaged(request)) });
  expect(await run({ yes: true, json: true })).toBe(1);
  expect(printed).toMatchObject([{ findings: [{ lost: [range(10, 12), range(15, 20)] }] }]);
});

test("repeats each request until it is done, with four partitions at a time", async () => {
  const running = new Set<string>();
  let most = 0;
  const repair = ({ id }: RepairRequest) => {
    const isDone = running.delete(id);
    if (!isDone) most = Math.max(most, running.add(id).size);
    return { isDone };
  };
  const { run, repairs } = fixture({ repair, leaders: [1, 1, 1, 1, 1, 1] });
  expect(await run()).toBe(0);
  expect([most, repairs.length]).toEqual([4, 12]);
});

test("continues after an offline and a failed partition, and reports both", async () => {
  const repair = (request: RepairRequest) => (request.partition === 2 ? failure("access denied") : damaged(request));
  const { run, printed, withGaps } = fixture({ repair, leaders: [-1, 1, 1], point: () => failure("no leader") });
  expect(await run({ yes: true })).toBe(1);
  expect(withGaps()).toHaveLength(1);
  expect(printed.join("\n")).toMatch(/check orders-0: no leader.*check orders-2: access denied.*point: no leader/s);
});

test("stops if the user is not authorized", async () => {
  const repair = () => ({ errorCode: errorCodes.CLUSTER_AUTHORIZATION_FAILED });
  const { run, repairs, points } = fixture({ repair, leaders: Array(9).fill(1) });
  await expect(run()).rejects.toThrow(`error ${errorCodes.CLUSTER_AUTHORIZATION_FAILED}`);
  expect([repairs.length, points]).toEqual([4, []]);
});

test.each([
  { needsFullBackup: true, problem: "unused", expected: [true], code: 0 },
  { needsFullBackup: false, problem: "the latest restore point is lost: …", expected: [false, true], code: 0 },
  { needsFullBackup: false, problem: "access denied", expected: [false], code: 1 },
])("stores a full point only if it is needed: $expected", async ({ needsFullBackup, problem, expected, code }) => {
  const point = (full: boolean) => (full ? {} : failure(problem));
  const { run, points } = fixture({ repair: () => ({ needsFullBackup }), point });
  expect(await run()).toBe(code);
  expect(points).toEqual(expected);
});

test("repeats the ids of an interrupted run, but not those of a finished one", async () => {
  let isInterrupted = true;
  const repair = () => {
    if (isInterrupted) throw new Error("interrupted");
    return {};
  };
  const { run, repairs } = fixture({ repair, leaders: [1] });
  await expect(run()).rejects.toThrow("interrupted");
  isInterrupted = false;
  await run();
  await run();
  expect(repairs.map(({ id }) => id === repairs[0]!.id)).toEqual([true, true, false]);
});

test("passes the backups that are given up with the check and with the gaps, and rejects what is no URL", async () => {
  const { run, repairs } = fixture();
  await expect(run({ giveUp: ["old"] })).rejects.toThrow("--give-up must be s3://");
  expect(await run({ giveUp: ["s3://old/a.b/?region=x"], yes: true })).toBe(0);
  expect(repairs.map(({ lostBackups }) => lostBackups)).toEqual(Array(3).fill(["s3://old/a.b"]));
});
