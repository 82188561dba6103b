import { expect, test } from "vitest";
import { CheckError } from "../service/checks.ts";
import { differenceOf, errorOf } from "./difference.ts";
import { varyingDataOf } from "./inconclusive.ts";
import { EXACT } from "./item-text.ts";
import type { Collection, Snapshot } from "./items.ts";
import { withLinks } from "./links.ts";
import { groupsOf, modelOf } from "./model.ts";
import { fullNamesOf, without } from "./snapshot.ts";
import { fieldsOf, flatten, InputValues } from "./values.ts";

const KNOWN_UUID = "11111111-1111-4111-8111-111111111111";
const INPUTS = [{ id: "a" }, { id: "b" }, { id: "c" }, { id: KNOWN_UUID, at: "2020-01-01T00:00:00Z" }];
const input = new InputValues(
  INPUTS.map((each) => [each, each]),
  INPUTS,
);

/** The column `id` of the table is a serial. */
function snapshot(rows: readonly object[], values: readonly object[] = []): Snapshot {
  const keys = new Set(rows.flatMap((row) => ("key" in row ? [`${row.key}`] : [])));
  const itemsOf = (list: readonly object[]) =>
    list.map((source) => ({ source, keys, ...flatten(source, (text) => input.mask(text, keys)) }));
  const records = values.map((value) => ({ value: JSON.stringify(value) }));
  const collections = new Map<string, Collection>([
    [
      "table t",
      {
        kind: "table",
        name: "t",
        items: itemsOf(rows),
        serials: ["id"],
        key: rows.some((row) => "key" in row) ? "key" : "id",
      },
    ],
    ["topic out", { kind: "topic", name: "out", items: itemsOf(records), serials: [] }],
  ]);
  return { collections, input, requests: [] };
}

const learn = (baselines: readonly Snapshot[], shifted?: Snapshot) =>
  withLinks(modelOf(baselines, shifted), baselines, shifted);

/** Returns why runs without faults make the result inconclusive. */
const doubtOf = (baselines: readonly Snapshot[], shifted?: Snapshot) =>
  varyingDataOf(learn(baselines, shifted), baselines)?.message;

function compare(baselines: readonly Snapshot[], actual: Snapshot, shifted?: Snapshot) {
  const difference = differenceOf(baselines[0]!, actual, learn(baselines, shifted));
  return { ...difference, error: errorOf(difference, actual) };
}

const orders = (names: string) => [...names].map((order) => ({ order }));

test("masks UUIDs and times, except those of the input", () => {
  expect(input.mask(`x/${crypto.randomUUID()} at 2023-11-14T22:13:20.000Z, 1700000001234`)).toBe(
    "x/<uuid> at <time>, <time>",
  );
  expect(input.mask(`${KNOWN_UUID} 2020-01-01T00:00:00.000Z 1700`)).toBe(`${KNOWN_UUID} 2020-01-01T00:00:00.000Z 1700`);
});

test("ignores the order of rows, records and fields", () => {
  const before = snapshot(orders("abc"), [{ x: 1, list: [1, 2] }, { x: 2 }]);
  expect(compare([before], snapshot(orders("cab"), [{ x: 2 }, { list: [1, 2], x: 1 }])).size).toBe(0);
});

test("ignores gaps in a serial and in its copies, even if the runs without faults agree on them", () => {
  const run = (ids: number[]) =>
    snapshot(
      ids.map((id, at) => ({ id, order: "abc"[at] })),
      ids.map((id, at) => ({ orderId: id, row: id, label: `No. ${id}`, order: "abc"[at] })),
    );
  expect(compare([run([1, 2, 3]), run([1, 2, 3])], run([1, 3, 7]), run([7920, 7921, 7922])).size).toBe(0);
});

test("cannot compare encoded values of a sequence, but compares ids that merely equal them", () => {
  const run = (orderIds: number[], first: number) =>
    snapshot(
      orderIds.map((_, at) => ({ id: first + at })),
      orderIds.map((orderId, at) => ({ orderId, code: `c${(first + at).toString(36)}` })),
    );
  expect(doubtOf([run([1, 2, 3], 1)], run([1, 2, 3], 7930))).toContain("\n  --ignore out.value.code\n");
  expect(compare([run([1, 2, 3], 1)], run([1, 1, 1], 1), run([1, 2, 3], 7920)).size).toBe(2);
});

test("compares a date that is far from the current time, and names the field that differs", () => {
  const run = (paidUntil: string) => snapshot([{ order: "a", paidUntil: new Date(paidUntil) }]);
  expect(compare([run("2024-04-30")], run("2024-05-30")).error.message).toMatch(/only in t.paidUntil\.$/);
});

test("learns random ids, and still compares the other fields", () => {
  const run = (names: string, salt: string) => snapshot([...names].map((order, at) => ({ order, token: salt + at })));
  const baselines = [run("abc", "x"), run("bca", "y")];
  expect(compare(baselines, run("cba", "z")).size).toBe(0);
  expect(compare(baselines, run("cbb", "z")).error.message).toContain("- { order: a, token: * }");
});

test("compares whether a time is null", () => {
  const run = (sentAt: Date | null) => snapshot([{ order: "a", sentAt }]);
  expect(compare([run(new Date(1.7e12))], run(new Date(1.7e12 + 1))).size).toBe(0);
  expect(compare([run(new Date(1.7e12))], run(null)).size).toBe(2);
});

test("a repeated record is at-least-once delivery, but a repeated row fails", () => {
  const before = snapshot(orders("ab"), orders("ab"));
  expect(compare([before], snapshot(orders("ab"), orders("abb")))).toMatchObject({ size: 0, repeated: ["out"] });
  const { error } = compare([before], snapshot(orders("abb"), orders("ab")));
  expect(error.message).toContain("table t has 1 unexpected row:\n  + { order: b } (2 instead of 1)");
  expect(CheckError.evidenceOf(error)).toMatchObject({ problem: "duplicated", inputs: [INPUTS[1]] });
});

test("a missing record fails although another is repeated, and so does an unknown one", () => {
  const before = snapshot([], orders("ab"));
  const { error } = compare([before], snapshot([], orders("bb")));
  expect(CheckError.evidenceOf(error)).toMatchObject({ problem: "lost", ids: ["a"], destination: "out" });
  expect(compare([before], snapshot([], orders("abc"))).error.message).toContain("has 1 unexpected record");
});

test("compares a topic that repeats records without faults, but not one that has different records", () => {
  expect(compare([snapshot([], orders("abb")), snapshot([], orders("ab"))], snapshot([], orders("ab"))).size).toBe(0);
  expect(compare([snapshot([], orders("abb")), snapshot([], orders("ab"))], snapshot([], orders("b"))).size).toBe(1);
  expect(doubtOf([snapshot([], orders("abc")), snapshot([], orders("ab"))])).toMatch(/\(3, 2\)[\s\S]*--ignore out\n/);
});

test("omits what the user ignores", () => {
  const run = (tries: number) => snapshot([{ order: "a", tries }], [{ meta: { tries } }]);
  const sizeWith = (...ignore: string[]) => compare([without(run(1), ignore)], without(run(2), ignore)).size;
  expect([sizeWith(), sizeWith("t.tries"), sizeWith("t", "out.value.meta")]).toEqual([4, 2, 0]);
});

test.each(["abc", "a", "abb"])("does not suggest ignoring the difference between the rows ab and %s", (names) => {
  expect(compare([snapshot(orders("ab"))], snapshot(orders(names))).error.message).not.toContain("ignore");
});

test("ignores generated property names, but compares their values", () => {
  const run = (name: string, count: number) => snapshot([], [{ order: "a", lines: { [name]: { count } } }]);
  const sizeWith = (count: number) => compare([run("x", 1), run("y", 1)], run("z", count)).size;
  expect([sizeWith(1), sizeWith(2)]).toEqual([0, 2]);
});

test("masks a UUID in binary data, and compares the other bytes", () => {
  const run = (last: number) => snapshot([{ data: Buffer.from([255, ...Buffer.from(crypto.randomUUID()), last]) }]);
  const sizeWith = (last: number) => compare([run(1), run(1)], run(last)).size;
  expect([sizeWith(1), sizeWith(2)]).toEqual([0, 2]);
});

test.each<[string, object[], object[], string]>([
  ["values that move between rows", [{ v: 1 }, { v: 2 }], [{ v: 2 }, { v: 1 }], "t.v"],
  ["an id that moves between rows", [{ userId: 1 }, { userId: 2 }], [{ userId: 2 }, { userId: 1 }], "t.userId"],
  ["an id from the input", [{ userId: "b" }], [{ userId: "c" }], "t.userId"],
  ["a random amount", [{ total: 0.1 }], [{ total: 0.2 }], "t.total"],
  ["a random date", [{ dueDate: "2030-01-01" }], [{ dueDate: "2031-01-01" }], "t.dueDate"],
  ["an id that is sometimes null", [{ token: "x" }, { token: null }], [{ token: null }, { token: "y" }], "t.token"],
  ["a random value among stable ones", [{ v: [5, 0.1] }], [{ v: [5, 0.2] }], "'t.v[]'"],
  ["the order of an array", [{ v: [1, 2] }], [{ v: [2, 1] }], "'t.v[#]'"],
  ["the number of rows", [{}], [{}, {}], "t"],
])("is inconclusive if the runs without faults differ in %s, unless that is declared", (_, one, other, name) => {
  const runs = [one, other].map((rows) => snapshot(rows.map((row, at) => ({ order: "abc"[at], ...row }))));
  expect(doubtOf(runs)).toContain(`\n  --ignore ${name}\n`);
  expect(doubtOf(runs.map((run) => without(run, [name.replaceAll("'", "")])))).toBeUndefined();
});

test.each<[string, (lines: object[]) => object]>([
  ["an array", (lines) => lines],
  ["a nested array", (lines) => [{ lines }, { lines: [] }]],
  ["properties named by UUIDs", (lines) => Object.fromEntries(lines.map((line) => [crypto.randomUUID(), line]))],
  [
    "properties with random names",
    (lines) => Object.fromEntries(lines.map((line) => [`k${Math.random()}`.replace(".", ""), line])),
  ],
])("finds values that are swapped between the objects of %s, even if their order may vary", (_, wrap) => {
  const run = (...counts: number[]) => {
    const lines = wrap(counts.map((count, at) => ({ sku: "xy"[at], count })));
    return without(snapshot([], [{ lines }]), ["out.value.lines[#]", "out.value.lines[].lines[#]"]);
  };
  const baselines = [run(1, 2), run(1, 2)];
  expect(doubtOf(baselines)).toBeUndefined();
  expect([run(1, 2), run(2, 1)].map((each) => compare(baselines, each).size)).toEqual([0, 2]);
});

test("compares the order of an array, unless it may vary", () => {
  const runs = [
    ["a", "b"],
    ["b", "a"],
  ].map((route) => snapshot([{ route }]));
  expect(compare([runs[0]!], runs[1]!).error.message).toContain("pass --ignore 't.route[#]'");
  const [before, after] = runs.map((run) => without(run, ["t.route[#]"]));
  expect(compare([before!], after!).size).toBe(0);
});

test("compares a field whose name ends in offset", () => {
  const run = (utcOffset: number) => snapshot([{ order: "a", utcOffset }]);
  expect(compare([run(1), run(1)], run(2)).error.message).toContain("only in t.utcOffset");
});

test("compares the text around a value of a sequence", () => {
  const run = (id: number, total: number) => snapshot([], [{ text: `No. ${id} costs ${total}` }]);
  const sizeWith = (total: number) => compare([run(1, 450)], run(2, total), run(7920, 450)).size;
  expect([sizeWith(450), sizeWith(900)]).toEqual([0, 2]);
});

test("is inconclusive if a field mixes values of a sequence with other numbers", () => {
  const run = (id: number) => snapshot([], [{ n: id }, { n: 450 }]);
  expect(doubtOf([run(1)], run(7920))).toContain("--ignore out.value.n");
});

/** Returns rows with the given ids, and for each row a record with the id at the given index. */
function linked(column: string, ids: readonly unknown[], indexes = [0, 1]): Snapshot {
  return snapshot(
    indexes.map((_, at) => ({ [column]: ids[at], order: "ab"[at] })),
    indexes.map((index, at) => ({ invoiceId: ids[index], order: "ab"[at] })),
  );
}

test.each([
  ["UUIDs of rows", "key", () => crypto.randomUUID()],
  ["UUIDs that are no primary key", "ref", () => crypto.randomUUID()],
  ["short ids", "key", () => `k${Math.random()}`],
])("finds swapped %s", (_, column, createId) => {
  const run = (indexes?: number[]) => linked(column, [createId(), createId()], indexes);
  expect(compare([run(), run()], run()).size).toBe(0);
  expect(compare([run(), run()], run([1, 0])).error.message).toContain(
    `out.value.invoiceId does not match t.${column}`,
  );
  expect(doubtOf([run(), run([1, 0])])).toContain("--ignore out.value.invoiceId");
});

test("finds a serial id that refers to another row, or to none", () => {
  const reportOf = (actual: Snapshot) => compare([linked("id", [1, 2])], actual, linked("id", [7920, 7921]));
  expect(reportOf(linked("id", [4, 2])).size).toBe(0);
  expect(reportOf(linked("id", [1, 2], [1, 0])).error.message).toMatch(/order: a }\n {2}refers to .*order: b/);
  expect(reportOf(linked("id", [1, 3, 2], [0, 2])).error.message).toContain("refers to no row");
});

test("does not link the values of different sequences", () => {
  const run = (id: number, eventId: number) => snapshot([{ id }], [{ eventId }]);
  expect(compare([run(1, 1)], run(1, 2), run(7920, 7709)).size).toBe(0);
});

test("does not link items by the id of a process, which a restart changes", () => {
  const run = (ids: string[]) => linked("ref", ids);
  const oneProcess = () => run(Array(2).fill(crypto.randomUUID()));
  expect(compare([oneProcess(), oneProcess()], run([crypto.randomUUID(), crypto.randomUUID()])).size).toBe(0);
});

test("finds an id of any format that refers to no row", () => {
  const run = (key: string, invoice: string) => snapshot([{ key }], [{ invoice }]);
  const baselines = [run("k1", "k1"), run("k2", "k2")];
  expect(compare(baselines, run("k3", "k3")).size).toBe(0);
  expect(compare(baselines, run("k3", "k4")).error.message).toContain("+ { value.invoice: <id> }");
});

test("finds the full name of a field", () => {
  expect(fullNamesOf(snapshot([], [{ requestId: 1 }]), "requestId")).toEqual(["out.value.requestId"]);
});

test("tells 64-bit numbers apart", () => {
  const idsOf = (json: string) => fieldsOf({ value: json }).get("value[]");
  expect(idsOf('[1850123456789012341, 1850123456789012342, 1.50, "1e400"]')).toEqual([
    "1850123456789012341",
    "1850123456789012342",
    "1.5",
    '"1e400"',
  ]);
  expect(idsOf("[1e400, 2e400]")).toEqual(["1e400", "2e400"]);
});

test("tells the types and the structures of JSON apart", () => {
  const scalars = ["1", "true", "null", "1850123456789012341", "[]", "{}", '{"a":{"b":1}}', '""'];
  const others = ['{"a.b":1}', '{"a":[1]}', '{"a[]":1}', "[[]]", "[{}]", "[{},{}]", "[null]", '{"a":{}}'];
  const all = [...scalars, ...scalars.map((json) => JSON.stringify(json)), ...others];
  const texts = ["{}", ...all.map((json) => `{"n":${json}}`)];
  const items = texts.map((value) => ({ source: {}, ...flatten({ value }) }));
  expect(groupsOf(items, EXACT).size).toBe(texts.length);
});

test("a row's null differs from the text null, and the report shows the types", () => {
  const run = (note: unknown) => snapshot([{ note }]);
  expect(compare([run(null)], run("null")).error.message).toMatch(/- \{ note: null \}[\s\S]*\+ \{ note: "null" \}/);
});

test("ignores a dotted name with or without its backslash, and the elements of an array that may be empty", () => {
  const run = (n: number) => snapshot([], [{ "a.b": n, tags: n === 1 ? [] : [n] }]);
  for (const name of ["a.b", "a\\.b"]) {
    const ignore = [`out.value.${name}`, "out.value.tags[]"];
    expect(compare([without(run(1), ignore)], without(run(2), ignore)).size).toBe(0);
  }
});

test.each([
  ["cents", [450, 450], 2],
  ["cents", [450, 515], 0],
  ["startedAt", [450, 450], 0],
  ["boot", [2, 2], 0],
  ["window", [100, 100], 0],
])("compares a number that looks like the time only if it cannot be one: %s %j", (name, offsets, size) => {
  const run = (offset: number) => snapshot([{ order: "a", [name]: 1_700_000_000 + offset }]);
  expect(compare(offsets.map(run), run(900)).size).toBe(size);
});
