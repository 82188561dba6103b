import { NO_LEADER } from "@chronik/broker/internal";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { LastPoint } from "./last-point.ts";
import type { NowRequest } from "./messages.ts";
import { BackupNode } from "./node.ts";

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const STORED = { timeMs: 1, waitsFor: null };
const PENDING = { timeMs: null, waitsFor: null };

function fixture(respond: (request: NowRequest) => object, limitMs = 10_000) {
  const pending = new Set<NodeJS.Timeout>();
  let timerCount = 0;
  const set = (delayMs: number, fire: () => void) => {
    const cancel = () => {
      clearTimeout(timer);
      pending.delete(timer);
    };
    const timer = setTimeout(() => {
      cancel();
      fire();
    }, delayMs);
    pending.add(timer);
    timerCount++;
    return { cancel };
  };
  let ids = 0;
  const logger = { info: vi.fn(), warn: vi.fn() };
  const timers = { set, defer: (fire: () => void) => set(0, fire) };
  const ports = { timers, logger, clock: { monotonicMs: Date.now }, random: { uuid: () => `id ${++ids}` } };
  const state = { leader: 1, coveredMs: null as number | null };
  const partition = {
    topic: "orders",
    key: { partition: 0 },
    leadingEpoch: 0,
    highWatermark: 5,
    replica: { logEndOffset: 5 },
    isr: [1, 2],
    image: { replicas: [1, 2, 3] },
    config: { minInsyncReplicas: 2 },
  };
  const image = () => ({ ...state, topics: new Map([["id", { partitions: [state] }]]) });
  const host = { nodeId: 1, ports, image, controllerId: () => 1, partitions: () => [partition] };
  const handle = vi.fn(respond);
  const onBug = (error: Error) => expect.fail(error.stack);
  const departures = {
    begin() {},
    *refresh() {},
    isCommitting: false,
    unsaved: null,
    unsavedToLog: null,
    followsLastNode: false,
    isEnding: false,
  };
  const node = new BackupNode({ host, handle, onBug } as never);
  const lastPoint = new LastPoint(node, limitMs, () => state.coveredMs, departures);
  /** Returns how long the shutdown was delayed, and the reason in the warning. */
  async function run(meanwhile?: (giveUp: (reason: string) => void) => void) {
    const endsMs: number[] = [];
    const giveUp = lastPoint.store(() => endsMs.push(Date.now()))!;
    meanwhile?.(giveUp);
    // Only the node's timers must end. The worker is shared, so another file's client may still set timers too.
    while (pending.size > 0) {
      expect(timerCount).toBeLessThan(10_000);
      await vi.advanceTimersToNextTimerAsync();
    }
    expect(endsMs).toHaveLength(1);
    expect(logger.info.mock.calls.length + logger.warn.mock.calls.length).toBe(1);
    return { seconds: Math.round(endsMs[0]! / 1000), reason: logger.warn.mock.calls[0]?.[1].reason };
  }
  return { lastPoint, run, handle, state, partition, logger, departures };
}

test("repeats one ordinary request until the point is stored, also while the controller changes", async () => {
  const unavailable = { error: "no controller is ready", isTransient: true };
  const { run, handle } = fixture(() => [PENDING, unavailable][Math.floor(Date.now() / 1000)] ?? STORED);
  expect(await run()).toEqual({ seconds: 2, reason: undefined });
  for (const [request] of handle.mock.calls) expect(request).toEqual({ kind: "now", id: "id 1" });
});

test.each([
  [{}, null],
  [{ isEnding: true, followsLastNode: true }, null],
  [{ isEnding: true }, expect.stringContaining("no complete restore point was stored before the shutdown (denied)")],
  [{ unsavedToLog: "orders-0" }, expect.stringContaining("with every acknowledged record of orders-0")],
])("without a point, the shutdown fails unless another node is responsible: %j", async (state, expected) => {
  const { lastPoint, departures } = fixture(() => ({ timeMs: null, waitsFor: "denied" }));
  Object.assign(departures, state);
  const done = vi.fn();
  lastPoint.store(done);
  await vi.advanceTimersByTimeAsync(5000);
  expect(done.mock.calls).toEqual([[expected]]);
});

test("a time limit of 0 turns it off", () => {
  expect(fixture(() => STORED, 0).lastPoint.store(() => {})).toBeNull();
});

test("gives up at the time limit if the store hangs", async () => {
  const reason = "remote.backup.shutdown.timeout.ms=10000 has passed: the upload is in progress";
  expect(await fixture(() => PENDING).run()).toEqual({ seconds: 10, reason });
});

test("outlasts a failed round, but gives up early if rounds keep failing", async () => {
  const failed = { timeMs: null, waitsFor: "access denied" };
  expect(await fixture(({ id }) => (id === "id 1" ? failed : STORED)).run()).toEqual({ seconds: 0 });
  vi.setSystemTime(0);
  expect(await fixture(() => failed).run()).toEqual({ seconds: 1, reason: "access denied" });
});

test("requests a single round while a partition is offline", async () => {
  const { run, handle, state } = fixture(() => ({ timeMs: null, waitsFor: "orders-0 has no leader" }));
  state.leader = NO_LEADER;
  expect(await run()).toEqual({ seconds: 0, reason: "orders-0 has no leader" });
  expect(handle).toHaveBeenCalledOnce();
});

test("sends nothing if the caller gives up at once", async () => {
  const { run, handle } = fixture(() => STORED);
  expect(await run((giveUp) => giveUp("no quorum"))).toEqual({ seconds: 0, reason: "no quorum" });
  expect(handle).not.toHaveBeenCalled();
});

test("accepts the round of another node, if its cut was taken after the shutdown began", async () => {
  const { run, state } = fixture(() => PENDING);
  state.coveredMs = 0;
  setTimeout(() => Object.assign(state, { coveredMs: 500 }), 2000);
  expect(await run()).toEqual({ seconds: 2, reason: undefined });
});

test("requests the point only when the records that the node has written are committed", async () => {
  const { run, partition } = fixture(() => STORED);
  partition.replica.logEndOffset = 6;
  setTimeout(() => Object.assign(partition, { highWatermark: 6, replica: { logEndOffset: 9 } }), 2000);
  expect(await run()).toEqual({ seconds: 2, reason: undefined });
});

test.each([
  { isr: [1, 2], seconds: 5 },
  { isr: [1], seconds: 0 },
])("warns of records that are not committed, after $seconds s with the ISR $isr", async ({ isr, seconds }) => {
  const { run, partition } = fixture(() => STORED);
  Object.assign(partition, { isr, replica: { logEndOffset: 6 } });
  expect(await run()).toEqual({ seconds, reason: "the last records of orders-0 are not committed" });
});

test("reports that the point may lack the records that clients write meanwhile", async () => {
  const { run, partition, logger } = fixture(() => {
    partition.replica.logEndOffset++;
    return STORED;
  });
  await run();
  expect(logger.info).toHaveBeenCalledWith(expect.stringContaining("clients are still writing"));
});
