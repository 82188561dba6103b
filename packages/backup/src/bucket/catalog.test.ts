import { wait } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { backupScope } from "../task-errors.ts";
import { choosePoint, listPoints, pointKey } from "./catalog.ts";

it("selects each point by its own time after the clock was set back", () => {
  const times = [100, 900, 200, 300];
  const points = times.map((timeMs, round) => ({ round, timeMs, object: `${round}-a`, isComplete: true }));
  expect([...times, 250, undefined].map((atMs) => choosePoint(points, { atMs }).round)).toEqual([0, 1, 2, 3, 2, 3]);
});

it.each([[[1, 2, 5, 3]], [[1, 2, 2]]])("rejects a store that lists the points as %j", async (rounds) => {
  const keys = rounds.map((round) => pointKey({ round, timeMs: 1, object: `${round}-0123456789ab`, isComplete: true }));
  const bucket = { location: "s3://b/", list: () => wait<string[]>((done) => done(keys)) };
  const result = await new Promise((done) => backupScope(nodeTimers).runCatching(listPoints(bucket as never), done));
  expect(result).toMatchObject({ message: expect.stringContaining("s3://b/ does not list its keys in ascending") });
});
