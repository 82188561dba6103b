import { expect, test } from "vitest";
import type { MarkedRecord } from "./marked-batches.ts";
import { comparerIn, filtersIn } from "./search.ts";

const VALUE = String.raw`{"id": 9007199254740993, "price": 1.50, "note": "say \"7\" \\", "to": {"City": "Zürich"},
  "items": [{"sku": "a1", "n": -0}, {"sku": "b2"}], "tags": ["x", 5], "a.b": true, "none": null, "code": "007"}`;

function matches(query: string, changes: Partial<MarkedRecord> = {}): boolean {
  const headers = [
    { key: "Source", value: Buffer.from("a=Shop") },
    { key: "flag", value: null },
  ];
  const record = { offset: 0, timestamp: 0, key: Buffer.from("User-10"), value: Buffer.from(VALUE), headers };
  return filtersIn(new URLSearchParams(query))({ ...record, ...changes });
}

test.each(
  [
    ["search=&key=", "search=ZÜRICH", "search=user-1", "search=SOURCE", "search=shop"],
    ["key=user-10", "key=user-*", "key=*-*0", "key=*"],
    ["header=source", "header=flag", "header=SOURCE=a=shop", "header=s*=*shop", "header=flag&header=source"],
    ["field=id=9007199254740993", "field=id=9.007199254740993e15", "field=id=*993", "field=price=1.5"],
    ["field=to.city=zürich", "field=$.to.city = Z*", 'field=code="007"', "field=code=007", "field=a.b=true"],
    ["field=items.sku=b2", "field=items[0].sku=a1", "field=items.0.n=0", "field=tags=5", "field=tags=x"],
    ["field=$.items[*].sku=b2", "field=tags[*]=5", 'field=$["a.b"]=true', "field=$['to'].*=zürich"],
    ["field=none", "field=none=null", "field=to", String.raw`field=note=say "7" \ `],
  ].flat(),
)("matches %s", (query) => expect(matches(query)).toBe(true));

test.each(
  [
    ["search=oslo", "search=.*", "key=user-1", "key=user-1*10", "key=user-10&search=oslo"],
    ["header=shop", "header=source=shop", "header=flag=*", "header=flag&header=other"],
    ["field=id=9007199254740992", "field=id=*992", "field=price=1.5000000000000000001", "field=code=7"],
    ["field=city", "field=items[1].sku=a1", "field=to=*", "field=constructor", "field=tags.length", "field=items.n=x"],
  ].flat(),
)("does not match %s", (query) => expect(matches(query)).toBe(false));

test("null, binary and malformed content does not match a field, and does not fail", () => {
  const deep = Buffer.from(`${"[".repeat(50_000)}${"]".repeat(50_000)}`);
  for (const value of [null, Buffer.from([0xff, 0]), Buffer.from('{"id":1'), deep]) {
    expect(matches("field=id=1", { value })).toBe(false);
  }
  expect(matches("key=*", { key: null })).toBe(false);
  expect(matches("search=TEA", { value: Buffer.from("\xff\xe2tea", "latin1") })).toBe(true);
});

test("aborted records match only on request", () => {
  expect(matches("", { transaction: "open" })).toBe(true);
  expect(matches("", { transaction: "aborted" })).toBe(false);
  expect(matches("aborted=true", { transaction: "aborted" })).toBe(true);
});

test("rejects invalid filters", () => {
  expect(() => matches("field==1")).toThrow("the field filter must start with a name, as in customer.id=42");
  for (const path of ["$..a", "$.a[-1]", "$.a[0:2]", "$[?(@.a)]"]) {
    expect(() => matches(`field=${path}`)).toThrow(`the JSON path ${path} is not supported`);
  }
  expect(() => matches("aborted=maybe")).toThrow('aborted must be true or false, not "maybe"');
});

test("a quoted name may contain an equals sign", () => {
  expect(matches('field=$["a=b"]=1', { value: Buffer.from('{"a=b":1}') })).toBe(true);
});

test("field filters share the limit on the length that is parsed", () => {
  const value = Buffer.from(`{"a":1}${" ".repeat(500_000)}`);
  expect([8, 9].map((count) => matches("field=a=2&".repeat(count), { value }))).toEqual([false, true]);
});

test.for([
  ["key=ada", "ada ", undefined, "whiteSpace"],
  ["key=ada+", "\u200bada", undefined, "whiteSpace"],
  ["search=ada+", "ada", undefined, "whiteSpace"],
  ["header=by=sea", "ada", undefined, "whiteSpace"],
  ["key=ada&search=land", "ada ", undefined, "different"],
  ["key=ada", "ada", "aborted", "aborted"],
  ["key=bob", "ada", "aborted", "different"],
  ["key=ada&aborted=true", "ada", "aborted", "match"],
] as const)("compares %s with the key %j (transaction: %s) as %s", ([query, key, transaction, expected]) => {
  const headers = [{ key: "by", value: Buffer.from("sea\n") }];
  const record = { offset: 0, timestamp: 0, key: Buffer.from(key), value: null, headers };
  expect(comparerIn(new URLSearchParams(query))({ ...record, ...(transaction && { transaction }) })).toBe(expected);
});
