import { expect, it } from "vitest";
import { type RecordFlags, RecordParser } from "./record-parser.ts";

function parse(flags: Partial<RecordFlags>, ...lines: string[]) {
  const parser = new RecordParser({ header: [], ...flags }, 3);
  const { records, problem } = parser.parse(
    lines.map((line, index) => ({ bytes: Buffer.from(line), number: index + 1 })),
    1000,
  );
  const shown = records.map(({ key, value }) => [key && `${Buffer.from(key)}`, value && `${Buffer.from(value)}`]);
  return { records, shown, problem: problem as Error | null };
}

it("uses each line as a value, with the same key and headers for all", () => {
  const { shown, records } = parse({ key: "k", header: [{ name: "h", value: "x" }], partition: 2 }, "a", "");
  expect(shown).toEqual([
    ["k", "a"],
    ["k", ""],
  ]);
  expect(records[1]).toMatchObject({ partition: 2, timestamp: 1000, line: 2, headers: [{ key: "h" }] });
});

it("splits keys from values at the first separator, and stops at a line without one", () => {
  const { shown, problem } = parse({ keySeparator: "::" }, "k::a::b", "::", "none", "k::c");
  expect(shown).toEqual([
    ["k", "a::b"],
    ["", ""],
  ]);
  expect(problem?.message).toBe('line 3 has no "::" between a key and a value (--key-separator)');
});

it("lets a JSON line override the flags", () => {
  const flags = { json: true, key: "k", header: [{ name: "h", value: "x" }] } as const;
  const { records, shown } = parse(flags, '{"key": "own", "timestamp": 5, "partition": 1}', '{"value": "v"}');
  expect(shown).toEqual([
    ["own", null],
    ["k", "v"],
  ]);
  expect(records.map(({ timestamp, partition }) => [timestamp, partition])).toEqual([
    [5, 1],
    [1000, null],
  ]);
});

it("accepts escapes in the separator, and other backslashes as they are", () => {
  expect(parse({ keySeparator: "\\t" }, "k\tv").shown).toEqual([["k", "v"]]);
  expect(parse({ keySeparator: "\\x1f\\\\" }, "k\x1f\\v").shown).toEqual([["k", "v"]]);
  expect(parse({ keySeparator: "\\|" }, "k\\|v").shown).toEqual([["k", "v"]]);
});

it("maps the partitions of copied records onto those of the topic", () => {
  const lines = ['{"partition": 2, "offset": 0, "key": "k"}', '{"partition": 4, "offset": 0}', '{"partition": 4}'];
  const partitions = (flags: Partial<RecordFlags>) => parse(flags, ...lines).records.map(({ partition }) => partition);
  expect(partitions({ json: true })).toEqual([2, 1, 4]);
  expect(partitions({ json: true, repartition: true })).toEqual([null, 1, 1]);
});
