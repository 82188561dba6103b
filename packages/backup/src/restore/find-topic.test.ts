import { wait } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { afterEach, expect, it, vi } from "vitest";
import { pointKey } from "../bucket/catalog.ts";
import { Point } from "../bucket/point.ts";
import { BackupError } from "../error.ts";
import { backupScope } from "../task-errors.ts";
import { findTopic } from "./find-topic.ts";

afterEach(() => void vi.restoreAllMocks());

/** Searches 1,000 points, of which `ids` names those with the topic. Returns the rounds that it finds, or the error. */
function search(ids: Record<number, string>, lost?: { round: number; isExpired?: boolean; failures?: number }) {
  let failed = 0;
  const given = (value: unknown) => wait<never>((done) => done(value as never));
  let points = Array.from({ length: 1000 }, (_, round) => {
    return { round, timeMs: round, object: `${round}-0123456789ab`, isComplete: true };
  });
  vi.spyOn(Point, "read").mockImplementation((_bucket, object) => {
    const round = Number.parseInt(object, 10);
    if (round === lost?.round && failed++ < (lost.failures ?? Infinity)) {
      if (lost.isExpired) points = points.filter((point) => point.round !== round);
      return given(new BackupError(lost.failures ? "STORE_FAILED" : "OBJECT_MISSING", `${object} is missing`));
    }
    const topicId = ids[round];
    const image = {
      topicIdByName: new Map(topicId ? [["orders", topicId]] : []),
      topics: new Map([[topicId, { topicId, partitions: [] }]]),
    };
    return given({ header: { metadata: { object: topicId } }, image: () => given(image) });
  });
  const get = (key: string) =>
    given(points.map(pointKey).includes(key) ? new Uint8Array() : new BackupError("OBJECT_MISSING", key));
  const bucket = { list: () => given(points.map(pointKey)), get };
  const host = { image: () => ({ topics: new Map() }) };
  const task = findTopic({ retryingBucket: bucket, host } as never, { topic: "orders", dryRun: true } as never);
  return new Promise((done) =>
    backupScope(nodeTimers).runCatching(task, (found) =>
      done(found instanceof Error ? found.message : [found.name.round, found.namesake?.round]),
    ),
  );
}

it.each([11, 12, 13, 500, 991, 998, 999])("finds a topic that only point %i has, not an earlier one", async (round) => {
  expect(await search({ 0: "older", [round - 1]: "older", [round]: "newer" })).toEqual([round, round - 1]);
});

it("finds a topic in the oldest point, and reports one that no point has", async () => {
  expect(await search({ 0: "only" })).toEqual([0, undefined]);
  expect(await search({})).toBe(
    "no restore point with topic orders was found; check the name with chronik backup list --deleted",
  );
});

it("skips a point that expires during the search, but not a damaged one", async () => {
  expect(await search({ 5: "only" }, { round: 9, isExpired: true })).toEqual([5, undefined]);
  expect(await search({ 5: "only" }, { round: 9, isExpired: false })).toMatch(
    /00:00:00.009Z: 9-0123456789ab is missing; .* --at/,
  );
  expect(await search({ 5: "only" }, { round: 4, isExpired: false })).toEqual([5, undefined]);
});

it("fails instead of overlooking an earlier topic of the same name if the store fails", async () => {
  expect(await search({ 998: "older", 999: "newer" }, { round: 998, failures: 2 })).toContain("998-0123456789ab");
});
