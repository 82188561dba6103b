import { sleep, type Task } from "@chronik/wal/internal";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { rejected } from "../error.ts";
import { backupScope } from "../task-errors.ts";
import { Searches } from "./searches.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const timers = {
  set(delayMs: number, fire: () => void) {
    const timer = setTimeout(fire, delayMs);
    return { cancel: () => clearTimeout(timer) };
  },
} as never;

function fixture(durationMs: number, result: string | Error = "found") {
  const searches = new Searches<string>(timers);
  const counts = { started: 0, ended: 0 };
  function* search(): Task<string> {
    counts.started++;
    try {
      yield* sleep(durationMs);
    } finally {
      counts.ended++;
    }
    if (result instanceof Error) throw result;
    return result;
  }
  /** Returns the result or the error code that a request has after a second. */
  const request = (key = "a") => {
    let response: unknown;
    backupScope(timers).runCatching(searches.result(key, search()), (given) => {
      response = given instanceof Error ? (given as { code?: string }).code : given;
    });
    vi.advanceTimersByTime(1000);
    return response;
  };
  return { searches, counts, request };
}

test("a search continues across repeated requests, for longer than any request timeout", () => {
  const { counts, request } = fixture(100_500);
  const responses = Array.from({ length: 101 }, () => request());
  expect(responses).toEqual([...Array(100).fill("IN_PROGRESS"), "found"]);
  expect(counts.started).toBe(1);
});

test("an error that arrives between two requests is returned once", () => {
  const { request } = fixture(1500, rejected("no such topic"));
  expect(request()).toBe("IN_PROGRESS");
  vi.advanceTimersByTime(2000);
  expect([request(), request()]).toEqual(["BACKUP_REJECTED", "IN_PROGRESS"]);
});

test("a waiting search can start once the abandoned ones have ended", () => {
  const { searches, counts, request } = fixture(100_000);
  expect(["a", "b", "c"].map(request)).toEqual(["IN_PROGRESS", "IN_PROGRESS", "IN_PROGRESS"]);
  vi.advanceTimersByTime(10_000);
  expect(counts).toEqual({ started: 2, ended: 2 });
  expect(request("c")).toBe("IN_PROGRESS");
  searches.stop();
  expect([counts.ended, vi.getTimerCount()]).toEqual([3, 0]);
});
