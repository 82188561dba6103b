import { expect, test } from "vitest";
import type { Settings } from "../service/settings.ts";
import type { RunResult } from "../service/types.ts";
import { differenceOf, errorOf } from "./difference.ts";
import { modelOf } from "./model.ts";
import { snapshotOf } from "./snapshot.ts";

type Sent = readonly [line: string, body: unknown, headers?: Record<string, string>];

const API = "https://api.example.com";
const RECORDS = ["ada", "bob"].map((value, partition) => {
  return { topic: "in", partition, offset: 0, value, keyBytes: null, valueBytes: Buffer.from(value) };
});

function snapshot(requests: readonly Sent[]) {
  const received = requests.map(([line, body, headers]) => ({
    method: line.split(" ")[0]!,
    url: new URL(API + line.split(" ")[1]),
    headers: new Headers(headers),
    body: Buffer.from(typeof body === "string" ? body : JSON.stringify(body)),
    isRead: false,
  }));
  const result = { topics: [], records: () => RECORDS, store: { entries: () => [] } } as unknown as RunResult;
  const settings = { topics: [{ name: "in", input: RECORDS }], requests: [] } as unknown as Settings;
  return snapshotOf(result, settings, [], undefined, new Map([[API, received]]));
}

/** Returns the report of a run that sends `actual`, if the runs without faults send `expected`. */
async function reportOf(expected: () => Sent[], actual: readonly Sent[]): Promise<string> {
  const [first, second, last] = await Promise.all([snapshot(expected()), snapshot(expected()), snapshot(actual)]);
  const difference = differenceOf(first, last, modelOf([first, second]));
  return difference.size === 0 ? "equal" : errorOf(difference, last).message;
}

const KEY = { "idempotency-key": "k" };
const bulk = (...lines: object[]): Sent => ["POST /_bulk", lines.map((each) => `${JSON.stringify(each)}\n`).join("")];
const index = (_id?: string) => ({ index: { _index: "orders", _id } });

test.each<[string, () => Sent, boolean]>([
  ["a PUT with a field that is not compared", () => ["PUT /a", { n: 1, expires: Math.random() }], true],
  ["a POST with a key and a nonce", () => [`POST /a?nonce=${Math.random()}`, { n: 1 }, KEY], true],
  ["a POST with a key in its body", () => ["POST /a", { idempotency_key: "k" }], true],
  ["a batch with a key in each element", () => ["POST /a", [{ idempotencyKey: 1 }, { idempotencyKey: 2 }]], true],
  ["a POST with a null key", () => ["POST /a", { idempotency_key: null }], false],
  ["a forwarded event with a key", () => ["POST /a", { event: { idempotency_key: "k" } }], false],
  ["a _bulk request with ids", () => bulk(index("a"), { n: 1 }, { delete: { _index: "orders", _id: 7 } }), true],
  ["a _bulk request without ids", () => bulk(index(), { n: 1 }), false],
])("decides whether it is safe to repeat %s", async (_, request, isSafe) => {
  expect(await reportOf(() => [request()], [request(), request()])).toMatch(isSafe ? /^equal/ : "2 instead of 1");
});

test("does not take a request with swapped values for a repetition", async () => {
  const put = (x: number, y: number): Sent => [
    "PUT /a",
    [
      { sku: "x", n: x },
      { sku: "y", n: y },
    ],
  ];
  expect(await reportOf(() => [put(1, 2)], [put(1, 2), put(2, 1)])).toContain("has 1 unexpected request");
});

test("reports a key that a larger batch reuses", async () => {
  const retried: Sent[] = [
    ["POST /a", [1], KEY],
    ["POST /a", [1, 2], KEY],
  ];
  expect(await reportOf(() => [["POST /a", [1, 2], KEY]], retried)).toContain(
    `key k of POST ${API}/a was sent with different`,
  );
});

test.each([
  ["/users/ada", "The last PUT or DELETE of"],
  ["/total", "equal"],
])("reports a stale PUT of %s only if the input orders the writes", async (path, report) => {
  const puts = (...versions: number[]) => versions.map((version): Sent => [`PUT ${path}`, { version }]);
  expect(await reportOf(() => puts(1, 2), puts(2, 1))).toContain(report);
  expect(await reportOf(() => puts(1, 2), puts(1, 2, 1, 2))).toBe("equal");
});

test("compares any multipart body without its boundary", async () => {
  const upload = (text: string, boundary = `b${Math.random()}`): Sent => [
    "POST /a",
    `--${boundary}\r\n\r\n${text}\r\n--${boundary}--`,
    { "content-type": `multipart/related; boundary="${boundary}"` },
  ];
  expect(await reportOf(() => [upload("a")], [upload("a")])).toBe("equal");
  expect(await reportOf(() => [upload("a")], [upload("b")])).toContain("lacks 1 expected request");
});
