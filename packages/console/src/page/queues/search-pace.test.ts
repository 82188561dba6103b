import { expect, it } from "vitest";
import type { JobView } from "../../api.ts";
import { paceSearches } from "./search-pace.ts";

it.for([
  ["nothing", 2000, 1],
  ["waiting", 2000, 1],
  ["nothing", 20, 10],
  ["delayed", 2000, 10],
] as const)("in ten polls, runs a search that finds %s in %i ms %i times", async ([state, durationMs, expected]) => {
  let [nowMs, count] = [0, 0];
  const result = { job: state === "nothing" ? null : ({ state } as JobView) };
  const search = async () => {
    count++;
    nowMs += durationMs;
    return result;
  };
  const read = paceSearches(search, () => nowMs);
  const options = { signal: new AbortController().signal };
  for (let poll = 0; poll < 10; poll++, nowMs += 5000) expect(await read("a", options)).toBe(result);
  expect(count).toBe(expected);
  await read("b", options);
  expect(count).toBe(expected + 1);
});
