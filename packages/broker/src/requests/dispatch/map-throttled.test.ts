import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { CommandResult, MetadataCommand } from "../../metadata/command.ts";
import { VirtualTime } from "../../metadata/testing/virtual-time.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { describeInChunks, mapThrottled, proposerFor } from "./map-throttled.ts";
import type { Services } from "./services.ts";

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);

function rig() {
  const time = new VirtualTime();
  const turns = new ManualTurns();
  const services = { ports: { timers: turns, clock: time } } as unknown as Services;
  return { time, turns, services };
}

describe("answerInTurn", () => {
  it("limits concurrency for thousands of items and returns the results in order", () => {
    const { turns, services } = rig();
    const waiting: (() => void)[] = [];
    let results: readonly number[] | null = null;
    let started = 0;
    const run = (item: number, done: (result: number) => void) => {
      started++;
      if (item % 3 === 0) done(-item);
      else waiting.push(() => done(item));
    };
    mapThrottled(numbers(5000), services, run, (all) => {
      results = all;
    });
    let [startedMax, waitingMax] = [started, 0];
    while (results === null) {
      const before = started;
      turns.next();
      startedMax = Math.max(startedMax, started - before);
      waitingMax = Math.max(waitingMax, waiting.length);
      // Complete only some items, in reverse order.
      if (started === before) for (const result of waiting.splice(-200).reverse()) result();
    }
    expect([startedMax, waitingMax]).toEqual([100, 250]);
    expect(results).toEqual(numbers(5000).map((item) => (item % 3 === 0 ? -item : item)));
  });

  it("lowers the concurrency for expensive items", () => {
    const { turns, services } = rig();
    const started: number[] = [];
    const run = (item: number, done: (result: number) => void) => {
      started.push(item);
      done(item);
    };
    mapThrottled(
      numbers(10),
      services,
      run,
      () => {},
      () => 40,
    );
    const counts = [started.length];
    while (turns.next()) counts.push(started.length);
    expect(counts).toEqual([3, 6, 9, 10]);
  });

  it("starts a small request all at once", () => {
    const { services } = rig();
    let results: readonly number[] = [];
    mapThrottled(
      numbers(100),
      services,
      (item, done: (result: number) => void) => done(item),
      (all) => {
        results = all;
      },
    );
    expect(results).toHaveLength(100);
  });
});

it("describes thousands of items over several event loop turns", () => {
  const { turns, services } = rig();
  const described: number[] = [];
  const describeOne = (item: number) => described.push(item);
  describeInChunks(numbers(2500), services, describeOne, () => {});
  const counts = [described.length];
  while (turns.next()) {
    counts.push(described.length);
  }
  expect(counts).toEqual([1000, 2000, 2500]);
});

it("does not propose a change after the request has timed out", () => {
  const { time, services } = rig();
  const timeouts: number[] = [];
  const results: CommandResult[] = [];
  const propose = proposerFor(
    { ...services, propose: (_command, { timeoutMs }) => timeouts.push(timeoutMs) },
    { timeoutMs: 1000 },
  );
  const command: MetadataCommand = { kind: "deleteTopic", topicId: "" };
  for (const waitMs of [0, 600, 600]) {
    time.advance(waitMs);
    propose(command, (result) => results.push(result));
  }
  expect(timeouts).toEqual([1000, 400]);
  expect(results).toMatchObject([{ error: errorCodes.REQUEST_TIMED_OUT }]);
});
