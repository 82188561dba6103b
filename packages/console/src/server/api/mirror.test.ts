import type { MirrorDescription } from "@chronik/client";
import { expect, test } from "vitest";
import { mirrorOf } from "./mirror.ts";

type Topic = MirrorDescription["topics"][number];

const PAGE = { offset: 0, limit: 100 };

function described(topics: readonly Partial<Topic>[], rest: Partial<MirrorDescription> = {}): MirrorDescription {
  const settings = { sourceClusterId: "source", topics: [], excludedTopics: [], skippedParts: [] };
  const topic = { partitionCount: 1, state: "following", reason: null, lagMs: 10, lagOffsets: 0 };
  return {
    ...{
      throttleTimeMs: 0,
      errorCode: 0,
      errorMessage: null,
      state: "following",
      offsetsAgeMs: -1,
      lateCheckFailure: null,
      completeAgeMs: -1,
    },
    settings: { ...settings, bytesPerSecond: 0, keepsRecords: false },
    topics: topics.map((each, at) => ({ ...topic, name: `topic-${at}`, ...each })),
    problems: [],
    ...rest,
  };
}

test("lists one page of 5,000 topics, starting with those that need attention, and counts all", () => {
  const topics = [
    ...Array.from({ length: 4996 }, () => ({})),
    { name: "moved", state: "promoted" },
    { name: "w", state: "failing", reason: "no leader", lagMs: 9000 },
    { name: "x", state: "stopped", reason: "deleted" },
    { name: "y", state: "promoted", reason: "the source has more" },
  ];
  const problems = topics.map((_, at) => ({ topic: null, message: `problem ${at}` }));
  const mirror = mirrorOf(described(topics, { problems }), "", PAGE)!;
  expect(mirror).toMatchObject({ total: 5000, problemCount: 5000, lagMs: 9000, offsetsAgeMs: null });
  expect([mirror.topics.length, mirror.problems.length]).toEqual([100, 20]);
  expect(mirror.topics.slice(0, 4).map(({ name }) => name)).toEqual(["y", "x", "w", "topic-0"]);
  expect(mirror.counts.map(({ state, count }) => `${count} ${state}`)).toEqual([
    "1 lateWrites",
    "1 stopped",
    "1 failing",
    "4996 following",
    "1 promoted",
  ]);
  expect(mirrorOf(described(topics), "MOV", PAGE)).toMatchObject({ total: 1, counts: mirror.counts });
});

test("the lag is unknown if that of one read-only topic is", () => {
  const unknown = { lagMs: -1, lagOffsets: -1 };
  expect(mirrorOf(described([unknown, {}]), "", PAGE)).toMatchObject({
    lagMs: null,
    topics: [{ lag: { ms: null, offsets: null } }, { lag: { ms: 10 } }],
  });
  expect(mirrorOf(described([{ ...unknown, state: "promoted" }, {}]), "", PAGE)).toMatchObject({ lagMs: 10 });
});

test("returns null if the controller has forgotten the mirror", () => {
  expect(mirrorOf(described([], { state: "none" }), "", PAGE)).toBeNull();
});
