/** @module-tag long */

import { describe, expect, test } from "vitest";
import { InvalidDataError, InvalidSchemaError, type ReferencedSchema } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { parseSchema } from "../parse-schema.ts";

const parseText = (text: string, references: ReferencedSchema[] = []) => parseSchema("AVRO", { text, references });
const parse = (schema: unknown, references?: ReferencedSchema[]) => parseText(JSON.stringify(schema), references);
const parseStored = (schema: unknown, references: ReferencedSchema[] = []) =>
  parseSchema("AVRO", { text: JSON.stringify(schema), references, isStored: true });
const reference = (name: string, schema: unknown) => ({ name, text: JSON.stringify(schema), references: [] });
const record = (name: string, fields: Record<string, unknown>, extra = {}) => ({
  type: "record",
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
  ...extra,
});
const withField = (field: object) => ({ type: "record", name: "R", fields: [{ name: "a", ...field }] });
const enumOf = (symbols: string[], extra = {}) => ({ type: "enum", name: "E", symbols, ...extra });
const arrayOf = (items: unknown) => ({ type: "array", items });
const LIST = record("List", { next: ["null", "List"] });

/** Returns records T0 to Tn, each of which contains the previous one twice. */
const doubling = (count: number, leaf: string) =>
  Array.from({ length: count + 1 }, (_, n) =>
    record(`T${n}`, n === 0 ? { a: leaf } : { a: `T${n - 1}`, b: `T${n - 1}` }),
  );

describe("parsing", () => {
  test.each([
    ['// comment\n{"type":"string"}', '"string"'],
    ['{"type":"int","x":[1e999,5e-324]}', '{"type":"int","x":["Infinity",4.9E-324]}'],
    ['{"x":[1e3,1.50,1e-4,-0,"\\u001f//"],"type":"int"}', '{"type":"int","x":[1000.0,1.5,1.0E-4,0,"\\u001F//"]}'],
    [
      '{"aliases":["n.O"],"z":1,"fields":[{"default":9223372036854775807,"type":["null","long"],"name":"a"}],"name":"n.R","type":"record"}',
      '{"type":"record","name":"R","namespace":"n","fields":[{"name":"a","type":["null","long"],"default":9223372036854775807}],"z":1,"aliases":["O"]}',
    ],
  ])("prints %s as Java does", (text, printed) => {
    expect(parseText(text).text).toBe(printed);
  });

  test("moves a definition to its first use", () => {
    const expected = record("R", { a: enumOf(["A"]), b: "E" });
    expect(parse(record("R", { a: "E", b: enumOf(["A"]) })).text).toBe(JSON.stringify(expected));
  });

  test("accepts a name in an object", () => {
    expect(parse(record("List", { next: ["null", { type: "List" }] })).text).toBe(JSON.stringify(LIST));
  });

  test.each([
    [{ type: "int", b: { d: 1, c: 2 }, a: 1 }, '{"type":"int","a":1,"b":{"c":2,"d":1}}'],
    [
      { type: "bytes", a: 1, scale: 2, precision: 4, logicalType: "decimal" },
      '{"type":"bytes","logicalType":"decimal","precision":4,"scale":2,"a":1}',
    ],
    [{ type: "int", logicalType: "uuid", a: 1 }, '{"type":"int","a":1,"logicalType":"uuid"}'],
    [
      record("n.R", {}, { type: "error", doc: "", aliases: ["z.a", "b", "a.c"] }),
      '{"type":"record","name":"R","namespace":"n","fields":[],"aliases":["a.c","b","z.a"]}',
    ],
    [withField({ type: arrayOf("float"), default: [1, 0.123456789] }), '"default":[1.0,0.12345679]'],
    [withField({ type: ["null", "int"], default: 1 }), '"default":1}'],
    [record("n.R", { a: enumOf(["A"], { namespace: "" }) }), '"namespace":""'],
  ])("normalizes %j", (schema, text) => {
    expect(parse(schema).normalize()).toContain(text);
  });

  test.each([
    [record("R", { a: "Missing" }), 'undefined type "Missing" at line 1, column 58'],
    [record("1R", {}), "invalid name"],
    [record("a-b.R", {}), "invalid name"],
    [["int", "int"], "duplicate union branch"],
    [[["int"]], "cannot directly contain a union"],
    [record("R", { a: enumOf(["A"]), b: enumOf(["B"]) }), "different definition"],
    [enumOf(["A"], { default: "B" }), "not a symbol"],
    [{ type: "fixed", name: "F", size: -1 }, "non-negative"],
  ])("rejects %j", (schema, message) => {
    expect(() => parse(schema)).toThrow(InvalidSchemaError);
    expect(() => parse(schema)).toThrow(message);
  });

  test.each([
    [JSON.stringify(record("R", { größe: "int" })), "invalid name"],
    [
      JSON.stringify(withField({ type: "string", default: null })),
      'the default of the field "a" is not a valid string',
    ],
    ['"int" // a', "a comment cannot follow"],
  ])("rejects %s only if validation is requested", (text, message) => {
    expect(() => parseText(text)).not.toThrow();
    expect(() => parseSchema("AVRO", { text, references: [], validate: true })).toThrow(message);
  });

  test.each([
    [record("my-shop.R", { 'a"é': ["null", enumOf(["x-y"])] }), [2, 0], '{"a\\"é":{"my-shop.E":"x-y"}}'],
    [record("R", { a: record("n.S", { b: ["null", "R"] }) }), [2, 0], '{"a":{"b":{"R":{"a":{"b":null}}}}}'],
  ])("uses %j only if it is stored", (schema, bytes, json) => {
    expect(() => parse(schema)).toThrow(InvalidSchemaError);
    expect(parseStored(schema).decode(Uint8Array.from(bytes))).toBe(json);
    expect([...parseStored(schema).encode(json)]).toEqual(bytes);
    expect(parse("int", [reference("R", schema)]).text).toBe('"int"');
  });

  test("prefers a later definition to an enclosing record without a namespace", () => {
    const schema = record("R", { a: record("n.S", { b: "R" }), c: record("n.R", {}) });
    expect(parseStored(schema).text).toBe(parse(schema).text);
  });

  test("keeps an invalid default of a stored schema, but never uses it", () => {
    const schema = parseStored(withField({ type: "int", default: 2 ** 31 }));
    expect(schema.text).toContain('"default":2147483648');
    expect(schema.incompatibilities(parse(record("R", { a: "int" })))).toEqual([]);
    expect(schema.incompatibilities(parse(record("R", {})))).toEqual([expect.stringContaining("no valid default")]);
    expect(() => schema.encode("{}")).toThrow("$.a (default value)");
  });

  test("keeps referenced types as names, unless the format is resolved", () => {
    const schema = parse(record("R", { a: "E" }), [reference("E", enumOf(["A"])), reference("E", enumOf(["B"]))]);
    expect(schema.text).toBe(JSON.stringify(record("R", { a: "E" })));
    expect(schema.format("resolved")).toBe(JSON.stringify(record("R", { a: enumOf(["A"]) })));
  });

  test("copies a type that is nested in a reference, in a form that parses again", () => {
    const inner = withField({ type: "double", default: 1 });
    const references = [reference("Outer", record("Outer", { a: inner }))];
    const schema = parse(arrayOf("R"), references);
    expect(schema.text).toBe(JSON.stringify(arrayOf(inner)));
    expect(parseText(schema.normalize(), references).identity()).toBe(schema.identity());
  });

  test("resolves different references with one name, unless validation is requested", () => {
    const references = [reference("types", enumOf(["A"])), reference("types", LIST)];
    const text = '["E","List"]';
    expect(parseText(text, references).text).toBe(text);
    expect(() => parseSchema("AVRO", { text, references, validate: true })).toThrow('undefined type "List"');
  });

  test("prefers the type in the enclosing namespace, although its reference repeats a name", () => {
    const references = [record("X", { v: "int" }), record("n.X", { w: "boolean" })].map((x) => reference("types", x));
    for (const read of [parse, parseStored]) {
      expect(read(record("n.R", { x: "X" }), references).decode(Uint8Array.of(1))).toBe('{"x":{"w":true}}');
    }
  });

  test("does not visit the aliases of a type again for each repeated definition", () => {
    const aliases = Array.from({ length: 20_000 }, (_, n) => `a${n}`);
    const fields = Object.fromEntries(aliases.slice(0, 5000).map((name) => [name, enumOf([])]));
    expect(parse(record("R", { first: enumOf([], { aliases }), ...fields })).name).toBe("R");
  });

  test("enforces the limits", () => {
    const aliases = Array.from({ length: 40_000 }, () => "a");
    expect(() => parse(enumOf([], { namespace: "n".repeat(1000), aliases }))).toThrow("characters in total");
    expect(parseStored(enumOf([], { namespace: "n".repeat(1000), aliases })).text).toContain('"aliases":["a"]');
    expect(() => parseText(`"int"${" ".repeat(LIMITS.schemaBytes)}`)).toThrow("the limit is");
    const references = Array.from({ length: 1001 }, () => ({ name: "a", text: '"int"', references: [] }));
    expect(() => parse("int", references)).toThrow("references more than");
    expect(() => parse(doubling(100, "int").reverse())).toThrow("nested more than");
  });
});

describe("identity", () => {
  const identityOf = (field: object) => parse(withField({ type: "double", ...field })).identity();

  test("ignores the order of properties and aliases, and whether a type is referenced", () => {
    expect(identityOf({ x: 1, y: 2, aliases: ["b", "c"] })).toBe(identityOf({ y: 2, x: 1, aliases: ["c", "b"] }));
    expect(parse(withField({ type: "List" }), [reference("List", LIST)]).identity()).toBe(identityOf({ type: LIST }));
  });

  test("covers annotations, also in nested types", () => {
    const fields = [{}, { doc: "" }, { x: 1 }, { default: 1 }, { aliases: ["b"] }, { order: "ignore" }];
    const enums = [{}, { doc: "a" }, { default: "A" }, { namespace: "n" }].map((more) => ({
      type: enumOf(["A"], more),
    }));
    expect(new Set([...fields, ...enums].map(identityOf)).size).toBe(10);
  });

  test("covers a chain of references that is too deep to inline", () => {
    const chain = (leaf: string) => parse("T300", [reference("types", doubling(300, leaf))]).identity();
    expect(chain("int")).not.toBe(chain("long"));
  });
});

describe("compatibility", () => {
  test.each([
    ["double", "int"],
    [["null", "long"], "int"],
    [LIST, LIST],
    [record("a.R", {}), record("b.R", { a: "int" })],
    [record("New", {}, { aliases: ["Old"] }), record("Old", {})],
    [withField({ type: "int", aliases: ["b"] }), record("R", { b: "int" })],
    [withField({ type: "int", default: 1 }), record("R", {})],
    [enumOf(["A"], { default: "A" }), enumOf(["A", "B"])],
  ])("%j reads %j", (reader, writer) => {
    expect(parse(reader).incompatibilities(parse(writer))).toEqual([]);
  });

  test.each([
    [record("R", { a: arrayOf("int") }), record("R", { a: arrayOf("long") }), "TYPE_MISMATCH at R.a[]"],
    [["null", record("R", { a: "int" })], record("R", {}), "READER_FIELD_MISSING_DEFAULT_VALUE at $.a"],
    [["null", "int"], ["null", "string"], "MISSING_UNION_BRANCH at $"],
    [record("A", {}), record("B", {}), "NAME_MISMATCH at A"],
    [enumOf(["A"]), enumOf(["A", "B"]), "MISSING_ENUM_SYMBOLS at E"],
    [{ type: "fixed", name: "F", size: 1 }, { type: "fixed", name: "F", size: 2 }, "FIXED_SIZE_MISMATCH at F"],
    [withField({ type: "int", aliases: ["b"] }), record("R", { a: "int", b: "int" }), "AMBIGUOUS_FIELD_ALIAS at R.a"],
  ])("%j cannot read %j", (reader, writer, reason) => {
    expect(parse(reader).incompatibilities(parse(writer))).toEqual([expect.stringContaining(`${reason}: `)]);
  });

  test("compares a long chain of types that branches exponentially", () => {
    const chain = (leaf: string) => parse(record("R", { [leaf]: doubling(2000, leaf), last: "T2000" }));
    const reader = record("R", { last: "T2000" });
    const types = { name: "types", text: JSON.stringify(doubling(2000, "int")), references: [] };
    expect(parse(reader, [types]).incompatibilities(chain("long"))).toEqual([expect.stringContaining("TYPE_MISMATCH")]);
  });
});

describe("data", () => {
  const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

  test.each([
    ["long", "-9223372036854775808", "ffffffffffffffffff01"],
    ["int", "64", "8001"],
    ["float", "0.1", "cdcccc3d"],
    ["double", '"-Infinity"', "000000000000f0ff"],
    // Confluent's serializers omit the length of bytes only at the top level.
    ["bytes", '"\\u0000ÿ"', "00ff"],
    ["bytes", '""', ""],
    [["bytes"], '{"bytes":"abc"}', "0006616263"],
    [withField({ type: "bytes" }), '{"a":"abc"}', "06616263"],
    ["string", '"é"', "04c3a9"],
    [{ type: "map", values: "boolean" }, '{"a":true}', "0202610100"],
    [LIST, '{"next":{"List":{"next":null}}}', "0200"],
  ])("converts %j %s", (type, json, bytes) => {
    expect(hex(parse(type).encode(json))).toBe(bytes);
    expect(parse(type).decode(Buffer.from(bytes, "hex"))).toBe(json);
  });

  test.each([
    ["float", '"NaN"', '"NaN"'],
    [["null", "string", "int"], '"a"', '{"string":"a"}'],
    [[record("A", { a: "int" }), record("B", { b: "int" })], '{"b":1}', '{"B":{"b":1}}'],
    [withField({ type: ["null", "long", "double"], default: 1 }), "{}", '{"a":{"long":1}}'],
  ])("%j accepts %s", (type, json, decoded) => {
    expect(parse(type).decode(parse(type).encode(json))).toBe(decoded);
  });

  test.each([
    [LIST, '{"next":{"next":null,"x":1}}', "$.next.x: not a field of record List"],
    [LIST, "{}", "$.next: the field is missing"],
    [arrayOf("int"), "[1,1.5]", "$[1]: expected int, but found 1.5"],
    [["int", "long"], "1", "matches both int and long"],
    ["float", "1e39", "would be stored as Infinity"],
    [["null", "double"], "1e-400", "would be stored as 0"],
    ["string", '"\\ud800"', "lone surrogate"],
    [{ type: "map", values: "int" }, '{"\\ud800":1}', "lone surrogate"],
    ["bytes", '"€"', "up to U+00FF"],
    [withField({ type: "R", default: {} }), "{}", "nested more than"],
  ])("%j rejects %s", (type, json, message) => {
    expect(() => parse(type).encode(json)).toThrow(InvalidDataError);
    expect(() => parse(type).encode(json)).toThrow(message);
  });

  test("decodes a block that has a size", () => {
    expect(parse(arrayOf("int")).decode(Uint8Array.of(3, 4, 2, 4, 0))).toBe("[1,2]");
  });

  test.each([
    [arrayOf("null"), "feffffffffffffff7f00", "too many values"],
    [arrayOf("int"), "c0ee6d0000", "at byte 3: too many values"],
    [doubling(60, "null"), "78", "too many values"],
    [record("R", { a: "R" }), "", "nested more than"],
    ["string", "feffffff0f", "unexpected end"],
    ["string", "02ff", "UTF-8"],
    ["int", "ffffffff7f", "more than 32 bits"],
    ["int", "0000", "after the end"],
    [["null"], "02", "no union branch"],
  ])("rejects malformed payload %#", (type, bytes, message) => {
    expect(() => parse(type).decode(Buffer.from(bytes, "hex"))).toThrow(message);
  });
});

test.each([
  ["1.00000005960464477539062500001", "0100803f"],
  ["1.000000059604644775390625", "0000803f"],
  ["-7.038531e-26", "fd43ae95"],
  ["7.0385313e-26", "fe43ae15"],
  ["3.4028235677973366e38", "ffff7f7f"],
])("rounds the float %s once", (json, hex) => {
  const schema = parse("float");
  const payload = schema.encode(json);
  expect(Buffer.from(payload).toString("hex")).toBe(hex);
  expect(schema.encode(schema.decode(payload))).toEqual(payload);
});
