import { RE2JS } from "re2js";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { InvalidDataError, InvalidSchemaError, type ReferencedSchema } from "../format.ts";
import { parseJsonSchema } from "./index.ts";

const V4 = { $schema: "http://json-schema.org/draft-04/schema#" };
const V2019 = { $schema: "https://json-schema.org/draft/2019-09/schema" };
const V2020 = { $schema: "https://json-schema.org/draft/2020-12/schema" };
const UNVERSIONED = "http://json-schema.org/schema#";
const string = { type: "string" };
const integer = { type: "integer" };
const number = { type: "number" };
const open = (properties: object, rest = {}) => ({ type: "object", properties, ...rest });
const closed = (properties: object, rest = {}) => open(properties, { additionalProperties: false, ...rest });
const textOf = (schema: unknown) => (typeof schema === "string" ? schema : JSON.stringify(schema));
const parse = (schema: unknown, ...references: ReferencedSchema[]) =>
  parseJsonSchema({ text: textOf(schema), references });
const reference = (name: string, schema: unknown, ...references: ReferencedSchema[]) => ({
  name,
  text: textOf(schema),
  references,
});
const reasons = (reader: unknown, writer: unknown) => parse(reader).incompatibilities(parse(writer));
/** A schema with 2^levels paths to its leaf. */
const branching = (keyword: string, levels: number, leaf: object) => ({
  $ref: "#/$defs/0",
  $defs: Array.from({ length: levels + 1 }, (_, level) => {
    const next = { $ref: `#/$defs/${level + 1}` };
    return level === levels ? leaf : { [keyword]: [next, next] };
  }).reduce((all, schema, level) => Object.assign(all, { [level]: schema }), {}),
});

describe("parsing", () => {
  test("stores compact text in the original order, and sorts members to normalize", () => {
    const schema = parse('{ "title": "T",\n "maximum": 9223372036854775807, "enum": [2, 1.0] }');
    expect(schema.text).toBe('{"title":"T","maximum":9223372036854775807,"enum":[2,1.0]}');
    expect(schema.normalize()).toBe('{"enum":[2,1.0],"maximum":9223372036854775807,"title":"T"}');
    expect(schema.name).toBe("T");
  });

  test("prints numbers and escapes as Confluent's registry does", () => {
    const { text } = parse('{"x":[1e3,12E-1,-0,-0.0,0.0000001,0.000001,NaN,"\\u001f\\\\u001f\\/"]} ignored');
    expect(text).toBe('{"x":[1E+3,1.2,0,0.0,1E-7,0.000001,"NaN","\\u001F\\\\u001f/"]}');
  });

  test.each([
    { anyOf: [], minLength: -1 },
    { $ref: "#" },
    { items: { $ref: "#", format: 1, $schema: 1 } },
    { ...V2019, prefixItems: [{ type: "text" }] },
    { $ref: "#/definitions/a", required: 1, definitions: { a: {}, unused: { $ref: "nowhere" } } },
    { $ref: V2020.$schema },
    { pattern: "(?x) a # :(" },
    { pattern: "(?i)^?a++(?>b)\\Q(\\E" },
    { ...V2019, items: [string] },
    { ...V2020, deprecated: "use b", readOnly: "true", $comment: 1 },
    { ...V4, items: true },
    { $schema: UNVERSIONED, minimum: 0, exclusiveMinimum: true, exclusiveMaximum: 1 },
  ])("accepts %j", (schema) => {
    expect(parse(schema).text).toBe(textOf(schema));
  });

  test("uses what it can of a stored schema", () => {
    const text = textOf(open({ a: { ...string, required: true }, b: { $ref: "urn:fetched" } }, { title: 1 }));
    const stored = parseJsonSchema({ text, references: [], isStored: true });
    expect(stored.decode(stored.encode('{"a":"x"}'))).toBe('{"a":"x"}');
    expect(() => stored.encode('{"a":1}')).toThrow("expected string");
    expect(() => stored.encode('{"b":1}')).toThrow('cannot resolve "urn:fetched"');
    expect(parse(open({ b: integer })).incompatibilities(stored)).toEqual([]);
    expect(stored.incompatibilities(parse(closed({ b: { enum: [1] } })))).toEqual([]);
    expect(parse(open({ a: integer })).incompatibilities(stored)).toHaveLength(1);
  });

  test("limits the number of boolean subschemas", { tags: "long" }, () => {
    expect(() => parse({ anyOf: Array(150_001).fill(true) })).toThrow("that are true or false");
  });

  test("limits the total length of URIs", { tags: "long" }, () => {
    const anyOf = Array.from({ length: 17_000 }, () => ({ $anchor: "a" }));
    expect(() => parse({ $id: `urn:${"a".repeat(2000)}`, anyOf })).toThrow("characters in total");
  });

  test.each([
    ['{"properties":\n{"a":{"type":"text"}}}', "#/properties/a/type at line 2, column 14: expected null, boolean"],
    [[], "expected a schema"],
    [{ required: "a" }, "expected an array"],
    [{ items: { $ref: "#", description: 1 } }, "expected a string"],
    [{ items: { $ref: "#", $id: 1 } }, "expected a string"],
    [{ $ref: "#", $schema: 1 }, "expected a string"],
    [{ minLength: 1.5 }, "expected an integer"],
    [{ multipleOf: 0 }, "other than 0"],
    [{ pattern: "[a" }, "incomplete group"],
    [{ patternProperties: { "(a": {} } }, "incomplete group"],
    [{ ...V2020, definitions: { unused: { $ref: "nowhere" } } }, "never fetched"],
    [{ exclusiveMinimum: true }, "expected a number"],
    [{ ...V2020, items: [string] }, "expected a schema"],
    [{ $ref: "other.json" }, "never fetched"],
    [{ $ref: "#/definitions/a" }, 'has no member "definitions"'],
    [{ $ref: "#a" }, "no such anchor"],
    [{ ...V2020, id: "#a", items: { $ref: "#a" } }, "no such anchor"],
    [{ ...V2020, items: { $id: "urn:a", $ref: "#/$defs/a" }, $defs: { a: string } }, 'has no member "$defs"'],
  ])("rejects %j", (schema, message) => {
    expect(() => parse(schema)).toThrow(InvalidSchemaError);
    expect(() => parse(schema)).toThrow(message);
  });

  test.each([
    ["an escaped pointer", { $ref: "#/x/a~1b%20c", x: { "a/b c": string } }, []],
    ["$defs in definitions", { $ref: "#/$defs/a", definitions: { a: string } }, []],
    ["a pointer from inside an $id", { allOf: [{ $id: "urn:a", allOf: [{ $ref: "#/x" }] }], x: string }, []],
    ["an anchor", { ...V2020, $ref: "#s", $defs: { a: { $anchor: "s", ...string } } }, []],
    ["a draft 4 anchor without $schema", { $ref: "#s", definitions: { a: { id: "#s", ...string } } }, []],
    ["$id before id", { $ref: "#s", definitions: { a: { id: "#s" }, b: { $id: "#s", ...string } } }, []],
    ["a draft 4 anchor", { ...V4, $ref: "#s", definitions: { a: { id: "#s", ...string } } }, []],
    ["an $id", { $id: "urn:a:b", allOf: [{ $ref: "urn:s" }], $defs: { a: { $id: "urn:s", ...string } } }, []],
    ["a reference", { $ref: "a.json#/$defs/s" }, [reference("a.json", { $defs: { s: string } })]],
    ["a relative name", { $id: "app://x/d/r", $ref: "../s" }, [reference("app://x/s", string)]],
    ["a reference's $id", { $ref: "urn:s" }, [reference("s", { $id: "urn:s", ...string })]],
    ["a chain", { $ref: "d/a" }, [reference("d/a", { $ref: "b" }, reference("b", string))]],
  ])("resolves %s", (_, schema, references) => {
    expect(() => parse(schema, ...references).encode("1")).toThrow("expected string, but found integer");
  });
});

describe("compatibility", () => {
  const list = (value: object) => closed({ value, next: { $ref: "#" } });
  const extended = (more: object) => ({
    ...V2019,
    allOf: [open({ a: string })],
    properties: more,
    unevaluatedProperties: false,
  });
  const variants = (more: object) => ({
    ...extended({}),
    oneOf: [open({ x: string, ...more }, { required: ["x"] }), open({ y: string }, { required: ["y"] })],
  });
  const FOR_KIND_2 = '{"if":{"properties":{"kind":{"const":2}}},"then":{"required":["b"]}}';
  const conditional = (consequence: object) => `{"if":{"required":["a"]},"then":${textOf(open({ b: consequence }))}}`;

  test.each<[string, unknown, unknown]>([
    ["type", number, integer],
    ["type list", { type: ["string", "null"] }, string],
    ["enum", { enum: [1, 2, 3] }, '{"enum":[2.0,1]}'],
    ["const", string, { const: "a" }],
    ["64-bit maximum", '{"maximum":9223372036854775807}', '{"maximum":9223372036854775806}'],
    ["exclusive minimum", { minimum: 0 }, { ...V4, minimum: 0, exclusiveMinimum: true }],
    ["multipleOf", { multipleOf: 0.1 }, { multipleOf: 0.3 }],
    ["maxLength", { maxLength: 5 }, { maxLength: 4 }],
    ["pattern", string, { ...string, pattern: "(?=a)" }],
    ["uniqueItems", {}, { uniqueItems: true }],
    ["closed object", closed({ a: string, b: string }), closed({ a: string })],
    ["open object", open({}), open({ a: string })],
    ["content model", open({ a: string }), closed({ a: string })],
    ["partially open object", open({ a: number }), open({}, { additionalProperties: integer })],
    ["pattern property", open({ x1: number }), closed({}, { patternProperties: { "^x": integer } })],
    [
      "patterns",
      closed({}, { patternProperties: { "^a_": string, "^b_": number } }),
      closed({}, { patternProperties: { "^a_": string } }),
    ],
    ["required", closed({ a: string }), closed({ a: string }, { required: ["a"] })],
    ["dependencies", { dependencies: { a: ["b"] } }, { ...V2019, dependentRequired: { a: ["b", "c"] } }],
    ["tuple", { items: [string, number], additionalItems: false }, { ...V2020, prefixItems: [string], items: false }],
    ["contains", { contains: number }, { contains: integer }],
    ["oneOf", { oneOf: [string, number, { type: "null" }] }, { oneOf: [integer, string] }],
    ["anyOf and types", { anyOf: [string, number] }, { type: ["string", "integer"] }],
    ["allOf", { allOf: [string] }, { allOf: [{ minLength: 1 }, string] }],
    ["not", { not: integer }, { not: number }],
    ["if", conditional(number), conditional(integer)],
    ["unevaluatedProperties", extended({ b: string }), extended({})],
    ["unevaluatedProperties and alternatives", variants({ c: string }), variants({})],
    ["propertyNames", { propertyNames: { pattern: "^a" }, maxProperties: 1 }, closed({ a: string })],
    [
      "a condition for a new variant",
      closed({ kind: { enum: [1, 2] }, b: string }, { required: ["kind"], ...JSON.parse(FOR_KIND_2) }),
      closed({ kind: { const: 1 } }, { required: ["kind"] }),
    ],
    ["recursion", list(number), list(integer)],
    ["exponential branching", branching("allOf", 40, number), branching("allOf", 40, integer)],
  ])("%s: the wider schema reads the narrower one, but not the reverse", (_, wide, narrow) => {
    expect(reasons(wide, narrow)).toEqual([]);
    expect(reasons(narrow, wide)).not.toEqual([]);
    expect(reasons(narrow, narrow)).toEqual([]);
  });

  test("explains a property that is added to an open object, which LENIENT allows", () => {
    const [before, after] = [parse(open({ a: string })), parse(open({ a: string, b: string }))];
    expect(after.incompatibilities(before)).toEqual([
      expect.stringMatching(/^#\/properties\/b: .*"additionalProperties": false.*LENIENT/),
    ]);
    expect(after.incompatibilities(before, "LENIENT")).toEqual([]);
    expect(parse(open({ a: number })).incompatibilities(before, "LENIENT")).toEqual([
      "#/properties/a: the writer allows type string, but the reader does not",
    ]);
  });

  const either = (properties: object) => open({}, { oneOf: [open(properties), open({ a: { type: "null" } })] });
  const tenUnions = (last: object) => ({
    allOf: Array.from({ length: 10 }, (_, at) => ({
      oneOf: [0, 1, 2].map((branch) => open({ [`p${at}${branch}`]: string, ...(at === 9 && last) })),
    })),
  });
  const additional = (additionalProperties: object) => open({}, { additionalProperties });
  test.each<[string, unknown, unknown, boolean]>([
    ["removing a property from a closed object", closed({ a: string }), closed({}), true],
    ["closing an object", open({}), closed({}), true],
    ["closing an object with alternatives", { ...variants({}), unevaluatedProperties: true }, variants({}), true],
    ["restricting additional properties", open({}), additional(string), true],
    ["adding a pattern", open({}), open({}, { patternProperties: { "^a": string } }), true],
    ["requiring an undeclared name", open({}), open({}, { required: ["a"] }), true],
    ["changing a type in an alternative", either({ a: string }), either({ a: integer }), false],
    ["adding a property to an alternative", either({ a: string }), either({ a: string, b: string }), true],
    ["adding a property in one of many unions", tenUnions({}), tenUnions({ z: string }), true],
    ["adding a dependency", open({}), open({}, { dependencies: { a: ["b"] } }), false],
    ["changing the type of additional properties", additional(integer), additional(string), false],
    ["declaring an additional property with another type", additional(integer), open({ a: string }), false],
    ["leaving a property to another type", open({ a: string }), additional(integer), false],
  ])("STRICT rejects %s, and LENIENT responds as Confluent does", (_, writer, reader, isCompatible) => {
    expect(reasons(reader, writer)).not.toEqual([]);
    expect(parse(reader).incompatibilities(parse(writer), "LENIENT").length === 0).toBe(isCompatible);
  });

  test("allows adding the type that properties or items suggest", () => {
    expect(reasons(open({ a: string }), { properties: { a: string } })).toEqual([]);
    expect(reasons({ type: "array" }, { items: string })).toEqual([]);
    expect(reasons({ type: "array" }, { properties: {} })).not.toEqual([]);
    expect(reasons({ type: "array" }, { ...V2019, unevaluatedItems: false })).not.toEqual([]);
    expect(reasons({ type: "object" }, { ...V2019, unevaluatedProperties: false })).not.toEqual([]);
  });

  test("ends if a reference leads back to itself", () => {
    const loop = { anyOf: [string, { $ref: "#" }] };
    expect(reasons(loop, { enum: [1] })).toEqual([]);
    expect(reasons(integer, loop)).not.toEqual([]);
    expect(reasons(loop, integer)).not.toEqual([]);
    expect(reasons(loop, loop)).toEqual([]);
  });

  test("allows a new required property only with a default", () => {
    expect(reasons(closed({ a: { default: 1 } }, { required: ["a"] }), closed({}))).toEqual([]);
    expect(reasons(closed({ a: {} }, { required: ["a"] }), closed({}))).toEqual([expect.stringContaining("default")]);
  });

  test("allows a new alternative of oneOf that overlaps with another", () => {
    expect(reasons({ oneOf: [open({ a: string }), open({ b: string })] }, { oneOf: [open({ a: string })] })).toEqual(
      [],
    );
  });

  test("finds a change in a referenced schema", () => {
    const version = (schema: object) => parse(open({ a: { $ref: "a.json" } }), reference("a.json", schema));
    expect(version(integer).incompatibilities(version(number))).toEqual([expect.stringMatching(/^a\.json#: /)]);
  });

  test("discards results that rest on a failed assumption about a recursive schema", () => {
    const $defs = (value: object) => ({
      a: closed({ b: { $ref: "#/$defs/b" }, value }),
      b: closed({ a: { $ref: "#/$defs/a" } }),
    });
    const properties = { x: { $ref: "#/$defs/a" }, y: { $ref: "#/$defs/b" } };
    const reader = { anyOf: [open({ x: properties.x }), open({ y: properties.y })], $defs: $defs(integer) };
    expect(reasons(reader, open(properties, { $defs: $defs(number) }))).not.toEqual([]);
  });

  test("stops at the limit", { tags: "long" }, () => {
    const unions = Array.from({ length: 30 }, () => ({ anyOf: [{ minimum: 1 }, { minimum: 2 }] }));
    const writer = { allOf: [...unions, { anyOf: [string, string] }] };
    expect(() => reasons(string, writer)).toThrow("too complex to compare");
    expect(() => reasons(branching("anyOf", 40, number), branching("anyOf", 40, integer))).toThrow("too complex");
  });
});

describe("data", () => {
  test("keeps numbers exactly", () => {
    const schema = parse({ items: number, uniqueItems: true });
    const json = "[9007199254740992,9007199254740993,1.10,1e400]";
    expect(schema.decode(schema.encode(json))).toBe(json);
  });

  test.each([
    [open({ a: { items: { minimum: 1 } } }), '{"a":[1,0]}', "/a/1: 0 violates minimum 1"],
    [{ required: ["toString"] }, "{}", 'the required property "toString" is missing'],
    [closed({}), '{"__proto__":1}', "/__proto__: the schema allows no value here"],
    [{ oneOf: [{ type: "null" }, open({ a: string })] }, '{"a":1}', "/a: expected string"],
    [{ pattern: "^\\u0061\\p{L}$" }, '"a1"', "does not match the pattern"],
    [{ $schema: UNVERSIONED, const: "a" }, '"b"', "not allowed by enum or const"],
    [{}, "{", "invalid JSON at line 1"],
  ])("%j rejects %s", (schema, json, message) => {
    expect(() => parse(schema).encode(json)).toThrow(InvalidDataError);
    expect(() => parse(schema).encode(json)).toThrow(message);
  });

  test("rejects a payload that is not JSON in UTF-8", () => {
    expect(() => parse({}).decode(Uint8Array.of(0x22, 0xff, 0x22))).toThrow(InvalidDataError);
    expect(() => parse({}).decode(Uint8Array.of(0x7b))).toThrow(InvalidDataError);
  });

  test("stops validating at the limit", { tags: "long" }, () => {
    expect(() => parse(branching("allOf", 40, {})).encode("null")).toThrow("validation takes more than");
  });
});

describe("patterns", () => {
  test.each([
    ["^(?!admin)[a-z]+$", "alice", "admin"],
    ["(?<=\\$)\\d+(?<!0)$", "$15", "$10"],
    ["^(.)\\1$", "😀😀", "ab"],
    ["^(?<q>['*]).*\\k<q>$", "'a'", "'a*"],
    ["^(?!_)[\\p{L}\\_]+$", "é_", "{L}"],
    ["^(?=a)[\\w-.]{2}]$", "a-]", "a+]"],
    ["(?i)^(?!x)a$", "A", "b"],
    ["^\\s[^]$", "\u00a0\n", "a\n"],
    ["^\\S+$", "a", "a\u3000"],
    ["^[\\S]\\s.[\\s]$", "😀\u00a0a\v", "a \r "],
    ["^[[:alnum:]._-]+$", "a.b", "a b"],
    ["^(a+)+$", "aa", `${"a".repeat(100)}!`],
  ])("%s matches %j, but not the other text", (pattern, matching, other) => {
    const schema = parse({ pattern });
    expect(schema.decode(schema.encode(JSON.stringify(matching)))).toBe(JSON.stringify(matching));
    expect(() => schema.encode(JSON.stringify(other))).toThrow("does not match the pattern");
  });

  test("are not misread if they use syntax that only Java has", () => {
    expect(() => parse({ pattern: "\\A(?!x)" }).encode('"A"')).toThrow("cannot evaluate the pattern");
  });

  test("stop at the limit if they backtrack exponentially", { tags: "long" }, () => {
    const [pattern, name] = ["^(?=a)(a+)+$", `${"a".repeat(100)}!`];
    const schema = parse({ patternProperties: { [pattern]: string } });
    expect(() => schema.encode(`{"${name}":1}`)).toThrow("validation takes more than");
    expect(() => parse(open({ [name]: string })).incompatibilities(schema)).toThrow("too complex to compare");
  });

  test.each([`(?=a)${"(?:\\b|\\B|a?)".repeat(300)}x`, "a{1000}".repeat(500)])(
    "compile in linear time (%#)",
    (pattern) => {
      expect(() => parse({ pattern }).encode('"b"')).toThrow("does not match the pattern");
    },
  );

  test("do not accumulate automata", () => {
    const schema = parse(open({}, { patternProperties: { "[0-7][0-9a-f]{15}[g-z]|tag": string } }));
    const automaton = vi.spyOn(Object.getPrototypeOf(RE2JS.compile("a").re2()), "dfa", "get");
    onTestFinished(() => automaton.mockRestore());
    expect(parse(open({ "0123456789abcdef0123": string })).incompatibilities(schema, "LENIENT")).toEqual([]);
    expect(automaton).not.toHaveBeenCalled();
  });
});

test("allows a stored schema more objects and arrays than a new one", () => {
  // The references share their text, but each counts.
  const text = `{"default":[${"[],".repeat(50_000)}0]}`;
  const references = Array.from({ length: 8 }, (_, n) => ({ name: `r${n}`, text, references: [] }));
  expect(() => parseJsonSchema({ text: "{}", references })).toThrow("more than 400000 objects and arrays");
  expect(parseJsonSchema({ text: "{}", references, isStored: true }).text).toBe("{}");
});

test.each([
  ['{"properties":{"a":{"const":1}}}', '{"type":"object"}'],
  ['{"items":{"const":1}}', '{"type":"array"}'],
  ['{"items":{"properties":{"a":{"const":1}}}}', '{"items":{"type":"object"}}'],
])("the reader's condition %s does not suggest a type for the writer", (untyped, typed) => {
  const reader = `{"if":${untyped},"then":${typed}}`;
  expect(reasons(reader, {})).not.toEqual([]);
  expect(reasons(reader, `{"if":${untyped},"then":{}}`)).not.toEqual([]);
  expect(reasons(reader, untyped)).toEqual([]);
});
