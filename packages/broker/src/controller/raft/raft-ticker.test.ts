import { expect, it } from "vitest";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { RaftTicker, TICK_MS } from "./raft-ticker.ts";

const TIMEOUT_TICKS = 12;

/** A follower whose timeout restarts with each heartbeat. */
function follower({ sleeps }: { sleeps: boolean }) {
  const time = new VirtualTime();
  const state = { elapsed: 0, wakeups: 0, timedOutAtMs: 0, stalledMs: 0 };
  const count = () => {
    if (++state.elapsed === TIMEOUT_TICKS) state.timedOutAtMs = time.monotonicMs();
  };
  const ticker = new RaftTicker({
    clock: { nowMs: () => 0, monotonicMs: () => time.monotonicMs() + state.stalledMs },
    timers: time,
    tick: () => {
      state.wakeups++;
      count();
    },
    quiet: { count: () => (sleeps ? Math.max(0, TIMEOUT_TICKS - state.elapsed - 1) : 0), tick: count },
  });
  ticker.start();
  const heartbeatAfter = (ms: number) => {
    time.advance(ms);
    ticker.input(() => Object.assign(state, { elapsed: 0 }));
  };
  return { time, state, ticker, heartbeatAfter };
}

it("needs no wakeup between heartbeats", () => {
  const { state, heartbeatAfter } = follower({ sleeps: true });
  for (let count = 0; count < 100; count++) heartbeatAfter(151);
  expect(state.wakeups).toBe(0);
});

it.each([1, 49, 151, 260, 499])("times out exactly as without sleeping, with heartbeats every %i ms", (ms) => {
  const [sleeping, awake] = [true, false].map((sleeps) => {
    const { time, state, heartbeatAfter } = follower({ sleeps });
    for (let count = 0; count < 7; count++) heartbeatAfter(ms);
    time.advance(2000);
    return state.timedOutAtMs;
  });
  expect(awake).toBeGreaterThan(0);
  expect(sleeping).toBe(awake);
});

it("does not time out because of its own stall", () => {
  const { time, state } = follower({ sleeps: true });
  state.stalledMs = 60_000;
  time.advance(5 * TICK_MS);
  expect(state.elapsed).toBeLessThanOrEqual(6);
});

it("replays a bounded number of ticks after a stall, however many inputs precede its timer", () => {
  const { state, ticker } = follower({ sleeps: true });
  state.stalledMs = 60_000;
  for (let count = 0; count < 10; count++) ticker.input(() => {});
  expect(state.elapsed).toBe(4);
});
