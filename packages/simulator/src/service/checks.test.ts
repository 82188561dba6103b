import { describe, expect, it } from "vitest";
import { atLeastOnce, caughtUp, exactlyOnce, inOrderPerKey, markRows } from "./checks.ts";
import type { TopicRecord } from "./types.ts";

/** Each text is `key:value`. */
const records = (topic: string, texts: string[], partition = 0): TopicRecord[] =>
  texts.map((text, offset) => {
    const [key, value] = text.split(":") as [string, string];
    return { topic, partition, offset, timestamp: 0, key, value, headers: {}, keyBytes: null, valueBytes: null };
  });
const byValue = { id: ({ value }: TopicRecord) => value };
const inputs = records("in", ["a:1", "b:2", "a:3"]);
const out = (...texts: string[]) => records("out", texts);

describe("atLeastOnce", () => {
  it("allows duplicates and other outputs", () => {
    expect(() => atLeastOnce(inputs, out("a:3", "a:1", "b:2", "a:1", "c:9"), byValue)).not.toThrow();
  });

  it("names the first lost input", () => {
    expect(() => atLeastOnce(inputs, out("a:1"), byValue)).toThrow(
      "2 of 3 inputs lack a result. Input 2 (in-0@1) has no output in out",
    );
  });

  it.each([/was never processed/, /lacks a result/])("reports a lost input in the released words %s", (words) => {
    expect(() => atLeastOnce(inputs, out("a:1", "b:2"), byValue)).toThrow(words);
  });

  it("points to outputId if no output matches", () => {
    expect(() => atLeastOnce(records("in", ["a:1"]), [{ key: "done/a", value: 1 }])).toThrow(
      "The outputs have other ids, such as done/a; check outputId",
    );
  });

  it("compares numbers and strings as ids", () => {
    const entries = [1, 2, 3].map((value) => ({ key: "x", value }));
    expect(() => atLeastOnce(inputs, entries, { ...byValue, outputId: ({ value }) => value })).not.toThrow();
  });
});

describe("exactlyOnce", () => {
  it("passes in any order", () => {
    expect(() => exactlyOnce(inputs, out("a:3", "b:2", "a:1"), byValue)).not.toThrow();
  });

  it.each([
    [["a:1", "b:2"], "1 of 3 inputs lacks a result"],
    [["a:1", "b:2", "a:3", "b:2"], "Input 2 (in-0@1) has 2 outputs: out-0@1, out-0@3"],
    [["a:1", "b:2", "a:3", "c:4"], "no input has the id 4 of the output out-0@3"],
  ])("rejects %j", (texts, message) => {
    expect(() => exactlyOnce(inputs, out(...texts), byValue)).toThrow(message);
  });
});

describe("inputs that are not records", () => {
  const rows = markRows([{ order: 1 }, { order: 2 }]);
  const outputId = ({ value }: TopicRecord) => value;

  it("are matched by their id function", () => {
    expect(() => exactlyOnce(rows, out("a:2", "a:1"), { id: (row) => row.order, outputId })).not.toThrow();
    expect(() => atLeastOnce(rows, out("a:1"), { id: (row) => row.order, outputId })).toThrow(
      "Input 2 (row { order: 2 }) has no output in out",
    );
    expect(() =>
      exactlyOnce([{ url: "/1" }], out("/1:", "/1:"), { id: ({ url }) => url, outputId: ({ key }) => key }),
    ).toThrow("Input /1 ({ url: '/1' }) has 2 outputs");
  });

  it("are told from swapped arguments", () => {
    for (const id of [outputId, ({ value }: TopicRecord) => JSON.parse(value!)]) {
      expect(() => atLeastOnce(rows as never, inputs, { id })).toThrow(/^the inputs come first.*swap the arguments/);
    }
    expect(() => atLeastOnce(rows, inputs)).toThrow("or other objects with an id function");
    expect(() => atLeastOnce([1] as never, inputs, byValue)).toThrow("or other objects with an id function");
    expect(() => atLeastOnce(rows, inputs, { id: () => expect.fail("own error") })).toThrow("own error");
  });

  it("have no order", () => {
    expect(() => inOrderPerKey(rows as never, inputs, byValue)).toThrow("must be records");
  });
});

describe("inOrderPerKey", () => {
  it("allows redelivery, and any order between keys", () => {
    expect(() => inOrderPerKey(inputs, out("b:2", "a:1", "a:3", "a:1"), byValue)).not.toThrow();
  });

  it("names the inputs that were swapped", () => {
    expect(() => inOrderPerKey(inputs, out("a:3", "b:2", "a:1"), byValue)).toThrow(
      "Input 3 (in-0@2) overtook Input 1 (in-0@0)",
    );
  });

  it("ignores a column that is named partition", () => {
    const rows = ["1", "3"].map((id) => ({ id, partition: `2023-0${id}` }));
    expect(() => inOrderPerKey(inputs, rows, { ...byValue, outputId: (row) => row.id })).not.toThrow();
  });

  it("rejects outputs of one key in different partitions", () => {
    const outputs = [...out("a:1"), ...records("out", ["a:3"], 1)];
    expect(() => inOrderPerKey(inputs, outputs, byValue)).toThrow("they are in different partitions");
  });

  it("does not pass without any output", () => {
    expect(() => inOrderPerKey(inputs, [], byValue)).toThrow("3 of 3 inputs lack a result");
  });

  it("fails if no input has a key", () => {
    const keyless = inputs.map((input) => ({ ...input, key: null }));
    expect(() => inOrderPerKey(keyless, keyless.toReversed(), byValue)).toThrow("no order to check");
  });

  it.each([2 ** 60, Number.NaN])("rejects the inexact id %d", (id) => {
    expect(() => inOrderPerKey(inputs.slice(0, 1), inputs, { id: () => id })).toThrow("not exact");
  });
});

it.each([
  [() => exactlyOnce([], []), "there are no inputs to check"],
  [() => exactlyOnce(inputs, inputs), "in-0@0 and in-0@2 have the same id a"],
  [() => exactlyOnce(inputs, inputs, { id: () => undefined as never }), "the id of in-0@0 is undefined"],
  [() => atLeastOnce([{ key: "a", value: 1 }] as never, inputs), "the inputs come first"],
  [() => exactlyOnce("in" as never, inputs), "must be arrays"],
  [() => exactlyOnce(inputs, inputs, byValue.id as never), "must be { id, outputId }"],
  [() => caughtUp("billing" as never), 'as in caughtUp(group("billing"))'],
])("rejects a check that could not detect anything (%#)", (check, message) => {
  expect(check).toThrow(message);
});

it("requires a group to have no lag, and something to consume", () => {
  const group = (...lags: number[]) => ({
    id: "g",
    partitions: lags.map((lag, partition) => ({ topic: "in", partition, committed: null, lag })),
  });
  expect(() => caughtUp(group(0, 0))).not.toThrow();
  expect(() => caughtUp(group(0, 2))).toThrow("group g did not catch up. Its lag is 2 records in in-1");
  expect(() => caughtUp(group())).toThrow("group g has no subscription and no committed offsets");
});
