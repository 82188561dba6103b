import { errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { RegexScheduler } from "../../coordinator/regex-scheduler.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { TopicNames } from "../topic-names.ts";
import { EMPTY_METADATA } from "./member.ts";
import { Subscriptions } from "./subscriptions.ts";
import { TopicPatterns } from "./topic-patterns.ts";

/** Topics `t0`, `t1` and so on, whose ids are their names. Each compilation and each match takes `stepMs`. */
function setup({ topicCount, stepMs }: { topicCount: number; stepMs: number }) {
  const turns = new ManualTurns();
  const names = new Set(Array.from({ length: topicCount }, (_, index) => `t${index}`));
  const existing = (name: string) => (names.has(name) ? name : undefined);
  const topics: TopicNames = {
    partitionCount: () => 1,
    nameOf: existing,
    idOf: existing,
    all: () => Array.from(names, (name): [string, string] => [name, name]),
    get version() {
      return names.size;
    },
  };
  let readings = 0;
  const clock = { monotonicMs: () => stepMs * readings++ };
  const patterns = new TopicPatterns(topics, new RegexScheduler({ clock, timers: turns }));
  const subscriptions = new Subscriptions(topics, patterns);
  const responses: [regex: string, error: number][] = [];
  const prepare = (regex: string) => patterns.prepare(regex, (error) => responses.push([regex, error]));
  const topicsOf = (topicRegex: string, assigned: readonly string[]) => {
    const target = new Map(assigned.map((topicId) => [topicId, new Set([0])]));
    return [...subscriptions.topicsOf({ metadata: { ...EMPTY_METADATA, topicRegex }, maySee: () => true, target })];
  };
  return { turns, names, patterns, responses, prepare, topicsOf, stepCount: () => readings / 2 };
}

it("all expressions share a third of the time, round-robin", () => {
  const { turns, prepare, responses, stepCount } = setup({ topicCount: 100, stepMs: 1 });
  for (let index = 0; index < 10; index++) prepare(`t${index}.*`);
  prepare("(");
  expect(stepCount()).toBe(5);
  turns.advance(100);
  expect(stepCount()).toBe(55);
  expect(responses).toEqual([["(", errorCodes.INVALID_REGULAR_EXPRESSION]]);
  turns.advance(2000);
  expect(responses.slice(1).map(([, error]) => error)).toEqual(new Array(10).fill(errorCodes.NONE));
});

it("rejects an expression that exceeds its time budget, and does not match it again on a retry", () => {
  const { turns, prepare, responses, stepCount } = setup({ topicCount: 1000, stepMs: 100 });
  prepare("t.*");
  turns.advance(60_000);
  prepare("t.*");
  expect(responses.map(([, error]) => error)).toEqual(new Array(2).fill(errorCodes.INVALID_REGULAR_EXPRESSION));
  expect(stepCount()).toBe(51);
});

it("a member keeps its topics until a new coordinator has matched its expression", () => {
  const { turns, names, topicsOf } = setup({ topicCount: 20, stepMs: 1 });
  expect(topicsOf("t[12]", ["t1", "t3", "deleted"])).toEqual(["t1", "t3"]);
  turns.advance(1000);
  expect(topicsOf("t[12]", ["t1", "t3"])).toEqual(["t1", "t2"]);
  names.delete("t2");
  expect(topicsOf("t[12]", ["t1", "t2"])).toEqual(["t1"]);
});

it("a member whose stored expression is rejected keeps its topics", () => {
  const { topicsOf } = setup({ topicCount: 2, stepMs: 0 });
  expect(topicsOf("(", ["t1"])).toEqual(["t1"]);
});

it("stops matching when it is closed", () => {
  const { turns, prepare, patterns } = setup({ topicCount: 100, stepMs: 1 });
  prepare("t.*");
  patterns.close();
  expect(turns.timerCount).toBe(0);
});
