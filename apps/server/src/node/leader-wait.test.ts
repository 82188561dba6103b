import type { Logger, Timers } from "@chronik/broker";
import { expect, it } from "vitest";
import { NO_LEADER_ERROR_AFTER_MS, waitForLeader } from "./leader-wait.ts";

function begin(unreachable: readonly string[] = [], joins = false) {
  const errors: string[] = [];
  const logger = { error: (message: string) => void errors.push(message) } as Logger;
  let timer: { delayMs: number; callback: () => void } | null = null;
  const timers: Timers = {
    set(delayMs, callback) {
      timer = { delayMs, callback };
      return {
        cancel: () => {
          timer = null;
        },
      };
    },
    defer: () => {},
  };
  let leaderKnown: (() => void) | null = null;
  const broker = {
    whenLeaderKnown(callback: () => void) {
      leaderKnown = callback;
      return () => {
        leaderKnown = null;
      };
    },
  };
  const abort = new AbortController();
  const { signal } = abort;
  const done = waitForLeader({ broker, unreachablePeers: () => unreachable, joins, timers, logger, signal });
  const elapse = () => {
    expect(timer?.delayMs).toBe(NO_LEADER_ERROR_AFTER_MS);
    timer?.callback();
  };
  return { errors, abort, done, elapse, elect: () => leaderKnown?.(), pending: () => [timer, leaderKnown] };
}

it("resolves when a controller is known", async () => {
  const { elect, done, errors, pending } = begin();
  elect();
  await done;
  expect(errors).toEqual([]);
  expect(pending()[0]).toBeNull();
});

it("logs the unreachable peers after 30 s and keeps waiting", async () => {
  const { elapse, elect, done, errors } = begin([
    "cannot reach node 2 at b:1 (ECONNREFUSED)",
    "cannot reach node 3 at c:1 (ETIMEDOUT)",
  ]);
  elapse();
  expect(errors).toEqual([
    "no controller after 30 s: cannot reach node 2 at b:1 (ECONNREFUSED); cannot reach node 3 at c:1 " +
      "(ETIMEDOUT); still waiting",
  ]);
  elect();
  await done;
});

it("reports when all peers are reachable", () => {
  const { elapse, errors } = begin();
  elapse();
  expect(errors).toEqual([
    expect.stringMatching(
      /^no controller after 30 s: all peers can be reached, but none was elected controller; .*waiting$/,
    ),
  ]);
});

it.each([false, true])("names corrupt journals as a cause, and the command that recovers (joins: %s)", (joins) => {
  const { elapse, errors } = begin([], joins);
  elapse();
  expect(errors).toEqual([expect.stringMatching(/corrupt journal.*cannot vote.*chronik member recover/)]);
});

it("explains how to bootstrap if there is no cluster to join", () => {
  const { elapse, errors } = begin([], true);
  elapse();
  expect(errors).toEqual([expect.stringContaining("belongs to a cluster; to start a new cluster")]);
});

it("can be aborted before or during the wait, and cleans up", async () => {
  const { abort, done, pending } = begin();
  abort.abort();
  await done;
  expect(pending()).toEqual([null, null]);
  await waitForLeader({
    broker: { whenLeaderKnown: () => expect.unreachable() },
    unreachablePeers: () => [],
    joins: false,
    timers: { set: () => expect.unreachable(), defer: () => {} },
    logger: {} as Logger,
    signal: abort.signal,
  });
});
