import { expect, it } from "vitest";
import { RestartPause } from "./restart-pause.ts";

it("doubles up to a limit, and resets after a node has run for a while", () => {
  const pause = new RestartPause({ minMs: 1, maxMs: 5, stableMs: 100 });
  expect([0, 99, 0, 0, 0, 100, 0].map((ranMs) => pause.after(ranMs))).toEqual([1, 2, 4, 5, 5, 1, 2]);
});
