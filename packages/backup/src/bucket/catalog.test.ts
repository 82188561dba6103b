import { expect, it } from "vitest";
import { choosePoint } from "./catalog.ts";

it("selects each point by its own time after the clock was set back", () => {
  const times = [100, 900, 200, 300];
  const points = times.map((timeMs, round) => ({ round, timeMs, object: `${round}-a`, isComplete: true }));
  expect([...times, 250, undefined].map((atMs) => choosePoint(points, { atMs }).round)).toEqual([0, 1, 2, 3, 2, 3]);
});
