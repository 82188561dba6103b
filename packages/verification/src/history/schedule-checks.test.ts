import { expect, test } from "vitest";
import { checkSchedule, type ScheduledJob } from "./schedule-checks.ts";

const record = (id: string, dueMs: number, rest = {}) => {
  const schedule = id.startsWith("s:") && { "chronik-schedule-id": "s" };
  const headers = { "chronik-job-id": id, "chronik-due-at": `${dueMs}`, ...schedule };
  return { offset: 0, key: null, value: id, timestamp: dueMs, headers, ...rest };
};

test.each<[string | undefined, Partial<ScheduledJob>, ReturnType<typeof record>[]]>([
  [undefined, { cancellations: ["ignored"] }, [record("a", 100), record("s:2", 200)]],
  [undefined, { cancellations: ["applied"] }, []],
  ["a scheduled job is lost", { finalCancellation: "ignored" }, []],
  ["a job that is due keeps waiting", { finalCancellation: "applied" }, []],
  ["a scheduled job is delivered twice", {}, [record("a", 100), record("a", 100)]],
  ["a scheduled job is early", {}, [record("a", 90)]],
  ["a scheduled job is early", {}, [record("a", 100, { timestamp: 90 })]],
  ["a canceled job is delivered", { cancellations: ["applied"] }, [record("a", 100)]],
  ["a duplicate job is accepted", { duplicates: ["applied"] }, [record("a", 100)]],
  ["a duplicate job is delivered", {}, [record("a", 100, { value: "again" })]],
  ["a job is delivered that was never scheduled", {}, [record("a", 100), record("b", 100)]],
  ["a repeating job misses an occurrence", {}, [record("a", 100), record("s:3", 300)]],
])("%s", (name, fields, delivered) => {
  const job = { id: "a", notBeforeMs: 100, isSoon: true, duplicates: [], cancellations: [], ...fields };
  const evidence = { jobs: [job], everyMs: 100, delivered: [record("s:1", 100), ...delivered], clockErrorMs: 2 };
  expect(checkSchedule(evidence)?.[0]).toBe(name);
});

test("a batch that was written again after its producer expired allows one more delivery of its own jobs", () => {
  const jobs = [{ id: "a", notBeforeMs: 100, isSoon: true, duplicates: [], cancellations: [] }];
  const check = (copies: number, requests: string[], deliveries: string[]) => {
    const delivered = [record("s:1", 100), ...Array.from({ length: copies }, () => record("a", 100))];
    return checkSchedule({ jobs, everyMs: 100, delivered, clockErrorMs: 2, rewritten: { requests, deliveries } })?.[0];
  };
  expect(check(2, ["a"], [])).toBeUndefined();
  expect(check(2, [], ["a"])).toBeUndefined();
  expect(check(3, ["a"], [])).toBe("a scheduled job is delivered twice");
  expect(check(2, ["b"], ["b"])).toBe("a scheduled job is delivered twice");
});
