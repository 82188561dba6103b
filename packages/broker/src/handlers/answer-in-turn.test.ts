import { errorCodes } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { CommandResult, MetadataCommand } from "../metadata/command.ts";
import { VirtualTime } from "../metadata/testing/virtual-time.ts";
import { ManualTurns } from "../testing/turns.ts";
import { answerInTurn, describeInTurn, proposerFor } from "./answer-in-turn.ts";
import type { Services } from "./services.ts";

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);

function rig() {
  const time = new VirtualTime();
  const turns = new ManualTurns();
  const services = { ports: { timers: turns, clock: time } } as unknown as Services;
  return { time, turns, services };
}

describe("answerInTurn", () => {
  it("asks for thousands a few at a time, and hands over all answers in their order", () => {
    const { turns, services } = rig();
    const waiting: (() => void)[] = [];
    let answers: readonly number[] | null = null;
    let asked = 0;
    const ask = (item: number, done: (answer: number) => void) => {
      asked++;
      if (item % 3 === 0) done(-item);
      else waiting.push(() => done(item));
    };
    answerInTurn(numbers(5000), services, ask, (all) => {
      answers = all;
    });
    let [askedMax, waitingMax] = [asked, 0];
    while (answers === null) {
      const before = asked;
      turns.next();
      askedMax = Math.max(askedMax, asked - before);
      waitingMax = Math.max(waitingMax, waiting.length);
      // The last ones first, and not all of them.
      if (asked === before) for (const answer of waiting.splice(-200).reverse()) answer();
    }
    expect([askedMax, waitingMax]).toEqual([100, 250]);
    expect(answers).toEqual(numbers(5000).map((item) => (item % 3 === 0 ? -item : item)));
  });

  it("asks for fewer at a time where each is more work", () => {
    const { turns, services } = rig();
    const asked: number[] = [];
    const ask = (item: number, done: (answer: number) => void) => {
      asked.push(item);
      done(item);
    };
    answerInTurn(
      numbers(10),
      services,
      ask,
      () => {},
      () => 40,
    );
    const counts = [asked.length];
    while (turns.next()) counts.push(asked.length);
    expect(counts).toEqual([3, 6, 9, 10]);
  });

  it("asks for a few at once", () => {
    const { services } = rig();
    let answers: readonly number[] = [];
    answerInTurn(
      numbers(100),
      services,
      (item, done: (answer: number) => void) => done(item),
      (all) => {
        answers = all;
      },
    );
    expect(answers).toHaveLength(100);
  });
});

it("thousands of items are described over several turns", () => {
  const { turns, services } = rig();
  const described: number[] = [];
  const describeOne = (item: number) => described.push(item);
  describeInTurn(numbers(2500), services, describeOne, () => {});
  const counts = [described.length];
  while (turns.next()) {
    counts.push(described.length);
  }
  expect(counts).toEqual([1000, 2000, 2500]);
});

it("a change that there is no time left for is not begun", () => {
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
