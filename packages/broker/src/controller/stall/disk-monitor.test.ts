import { type PendingWrite, Scope } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { DiskMonitor } from "./disk-monitor.ts";

const LIMIT_MS = 8000;

/** A monitor of a journal whose writes, one at a time, take `state.writeMs`. */
function setup(writeMs: number) {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const timers = { set: scheduler.timers.set.bind(scheduler.timers), defer: scheduler.defer };
  const state = { writeMs, pausedMs: 0, isBacklogged: false };
  let pending: PendingWrite | null = null;
  let sequence = 0;
  const queued: ((error: null) => void)[] = [];
  const write = (done: (error: null) => void = () => {}): void => {
    if (pending !== null) return void queued.push(done);
    pending = { directory: "/journal", sequence: ++sequence };
    timers.set(state.writeMs, () => {
      pending = null;
      if (queued.length > 0) write(queued.shift());
      done(null);
    });
  };
  const monitor = new DiskMonitor({
    limitMs: LIMIT_MS,
    wal: { pendingWrites: () => (pending === null ? [] : [pending]), probe: write },
    raftLog: { pendingWrite: null, probe: (done) => done(null) },
    disk: { isBacklogged: () => state.isBacklogged },
    clock: { monotonicMs: () => scheduler.nowMs() + state.pausedMs },
    logger: new RecordingLogger(),
  });
  const history: boolean[] = [];
  monitor.onCheck = () => {
    if (monitor.isStalled !== (history.at(-1) ?? false)) history.push(monitor.isStalled);
  };
  new Scope(timers).run(monitor.run());
  return { scheduler, state, monitor, write, history };
}

it("stays stalled while writes take a little more or less than the limit, until one is prompt", () => {
  const { scheduler, state, monitor, write, history } = setup(1.2 * LIMIT_MS);
  write();
  scheduler.advance(3 * LIMIT_MS);
  state.writeMs = 0.9 * LIMIT_MS;
  scheduler.advance(5 * LIMIT_MS);
  expect([history, monitor.directory]).toEqual([[true], "/journal"]);
  state.writeMs = 5;
  scheduler.advance(LIMIT_MS);
  expect(history).toEqual([true, false]);
});

it("does not stall while each write takes less than the limit", () => {
  const { scheduler, write, history } = setup(0.9 * LIMIT_MS);
  for (let count = 0; count < 5; count++) write();
  scheduler.advance(5 * LIMIT_MS);
  expect(history).toEqual([]);
});

it("does not count a pause of the process", () => {
  const { scheduler, state, monitor, write } = setup(1000);
  write();
  scheduler.advance(300);
  state.pausedMs = 10 * LIMIT_MS;
  scheduler.advance(300);
  expect([monitor.isSlow, monitor.isStalled]).toEqual([false, false]);
});

it("does not count the time in which the thread pool is backlogged", () => {
  const { scheduler, state, write, history } = setup(4 * LIMIT_MS);
  state.isBacklogged = true;
  write();
  scheduler.advance(2 * LIMIT_MS);
  expect(history).toEqual([]);
  state.isBacklogged = false;
  scheduler.advance(LIMIT_MS + 500);
  expect(history).toEqual([true]);
});

it("confirms that it can write only once it has not been slow for the limit", () => {
  const { scheduler, state, monitor } = setup(LIMIT_MS / 2);
  const results: boolean[] = [];
  for (let count = 0; count < 3; count++) {
    monitor.confirmWritable((isWritable) => results.push(isWritable));
    state.writeMs = 5;
    scheduler.advance(LIMIT_MS);
  }
  expect(results).toEqual([false, false, true]);
});
