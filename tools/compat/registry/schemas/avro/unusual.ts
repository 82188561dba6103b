/** Avro schemas at the edges of what is valid. They are text, because `JSON.stringify` cannot write all of them. */
import type { SeededRandom } from "../../../../../packages/testkit/src/seeded-random.ts";

const record = (name: string, fields: string, more = ""): string =>
  `{"type":"record","name":"${name}","fields":[${fields}]${more}}`;
const field = (name: string, type: string, more = ""): string => `{"name":"${name}","type":${type}${more}}`;
const enumOf = (more = "", symbols = '"A","B"'): string => `{"type":"enum","name":"E","symbols":[${symbols}]${more}}`;
const fixed = (size: string, more = ""): string => `{"type":"fixed","name":"F","size":${size}${more}}`;
const PAIR = record("P", `${field("key", '"string"')},${field("value", '"double"', ',"default":1')}`);
const VARIANT = `${field("metadata", '"bytes"')},${field("value", '"bytes"')}`;

const NUMBERS = ["0", "-0", "-0.0", "1", "1.0", "1.50", "1e3", "1E-4", "0.123456789", "16777217", "1e7", "5e-324"];
const EXTREMES = ["2147483648", "9223372036854775807", "9223372036854775808", "1e39", "1e999"];
const QUOTED = ['"NaN"', '"-Infinity"', '"+Infinity"', '"1.5"', '" 2f"', '"x"', '""'];
const OTHERS = ["null", "true", '"A"', '"C"', '"ÿ\\u0000"', '"€"', "[]", "[1,2.5]", "{}", '{"value":2,"key":"k"}'];

/** Types, each with the defaults that are interesting for it. */
const DEFAULTS: readonly (readonly [string, readonly string[]])[] = [
  ...['"double"', '"float"'].map((type) => [type, [...NUMBERS, ...EXTREMES, ...QUOTED]] as const),
  ...['"int"', '"long"', '["null","long"]', '["double","null"]', '["int","double"]'].map(
    (type) => [type, [...NUMBERS, ...EXTREMES, "null", '"1"']] as const,
  ),
  ...['"string"', '"bytes"', '"boolean"', '["null","string"]', '["string","null"]', enumOf(), fixed("1")].map(
    (type) => [type, OTHERS] as const,
  ),
  ['{"type":"array","items":"float"}', ["[]", "[1,2.5]", "[null]", "{}"]],
  ['{"type":"array","items":["null","int"]}', ["[]", "[null]", "[1]"]],
  ['{"type":"map","values":"double"}', ["{}", '{"b":1,"a":2}', '{"a":2,"b":1}', '{"a":"x"}']],
  [PAIR, ["{}", '{"key":"k"}', '{"value":2,"key":"k"}', '{"key":"k","value":2.0}', '{"key":"k","other":1}']],
  ['["null","R"]', ["null", "{}"]],
];

/** Groups of types that differ in one respect. */
const TYPES: readonly (readonly string[])[] = [
  ["a-b.N", "a..N", ".N", "1a.N", "é.N", "a.é", "a.b-c", "a.", "a.int", "int", "a.record", "N"].map((name) =>
    record(name, ""),
  ),
  ["é", "a-b", "a b", "", "1", "_", "a.b", "type"].map((name) => record("N", field(name, '"int"'))),
  ['""', "null", "1", '"x.y"', '"my-shop"'].map((namespace) =>
    record("N", field("a", enumOf()), `,"namespace":${namespace}`),
  ),
  ["[]", '["b","a"]', '["a","b","a"]', '["z.a","b",".c"]', '["x-y.a"]', '["a-b"]', '"a"', "[1]", "null"].flatMap(
    (aliases) => [
      record("n.N", "", `,"aliases":${aliases}`),
      record("n.N", field("a", '"int"', `,"aliases":${aliases}`)),
    ],
  ),
  ['"ascending"', '"DESCENDING"', '"ignore"', '"up"', "1", "null"].map((order) =>
    record("N", field("a", '"int"', `,"order":${order}`)),
  ),
  ['""', '"a"', "1", "null", '"\\u007f\\u2028\\ud83d\\ude00\\/"'].flatMap((doc) => [
    enumOf(`,"doc":${doc}`),
    record("N", field("a", '"int"', `,"doc":${doc}`)),
  ]),
  [
    enumOf(),
    enumOf(',"default":"A"'),
    enumOf(',"default":"C"'),
    enumOf(',"default":1'),
    ...["", '"A","A"', '"a-b"', '"É"', "1"].map((symbols) => enumOf("", symbols)),
  ],
  ["0", "1", "-1", "1.0", '"1"', "2147483639", "2147483648"].map((size) => fixed(size)),
  [
    ',"scale":2,"precision":4',
    ',"precision":4,"scale":2',
    ',"scale":0,"precision":4',
    ',"precision":4',
    ',"scale":5,"precision":4',
    ',"precision":"4"',
    ',"precision":5',
    "",
  ].flatMap((more) => [
    `{"type":"bytes","connect.version":1${more},"logicalType":"decimal"}`,
    fixed("2", `,"a":1${more},"logicalType":"decimal"`),
  ]),
  [
    "date",
    "time-micros",
    "timestamp-nanos",
    "local-timestamp-millis",
    "uuid",
    "duration",
    "big-decimal",
    "other",
  ].flatMap((name) => [
    ...["int", "long", "string", "bytes"].map((type) => `{"type":"${type}","z":1,"logicalType":"${name}","a":2}`),
    ...["12", "16"].map((size) => fixed(size, `,"a":1,"logicalType":"${name}"`)),
  ]),
  [PAIR, '"int"'].map((items) => `{"type":"array","items":${items},"a":1,"logicalType":"map"}`),
  [VARIANT, ""].map((fields) => record("V", fields, ',"a":1,"logicalType":"variant"')),
  [
    '"a":1,"a":2',
    '"a":2',
    '"a":2.0',
    '"a":{"y":[{"d":1,"c":2}],"x":null}',
    '"a":{"x":null,"y":[{"c":2,"d":1}]}',
    '"10":1,"9":1',
    '"a\\"b":1',
    '"a":1e999',
    '"a":18446744073709551616',
    '"default":1',
    '"size":1',
    '"__proto__":1',
  ].map((members) => `{"type":"int",${members}}`),
  [
    "[]",
    '["int"]',
    '["int","int"]',
    '[["int"]]',
    '["long",{"type":"long","logicalType":"time-micros"}]',
    '{"type":["int"]}',
    '{"type":{"type":"int"}}',
    '"Int"',
    '"array"',
    '{"type":"array"}',
    "null",
    "1",
  ],
  ["record", "error", "request"].map((type) => `{"type":"${type}","name":"N","fields":[]}`),
  [
    enumOf(),
    enumOf(',"doc":"a"'),
    enumOf(',"default":"A"'),
    enumOf("", '"A"'),
    '"E"',
    '{"type":"E","a":1}',
    '".E"',
  ].flatMap((other) => [
    record("N", `${field("a", enumOf())},${field("b", other)}`),
    record("N", `${field("a", other, ',"default":"A"')},${field("b", enumOf())}`),
  ]),
  ['"N"', '"n.M"', '"M"'].map((name) => record("N", field("a", record("n.M", field("b", `["null",${name}]`))))),
  [record("n.N", field("a", enumOf(',"namespace":""'))), record("n.N", field("a", enumOf()))],
  [`[${record("L", field("a", '["null","L"]'))},{"type":"array","items":${record("L", field("a", '["null","L"]'))}}]`],
];

const TEXTS = [
  '"int"',
  ' \n"int"\t',
  '/* a */ "int"',
  '"int" // a',
  '"int" "int"',
  '"int"}',
  "int",
  "'int'",
  '{"type":"int",}',
  '\ufeff"int"',
  '{"type":"int","a":01}',
  '{"type":"int","a":"\t"}',
  '{"type"://a\n"int"}',
];

/** Returns a few schemas that differ in one respect. */
export function unusualSchemas(random: SeededRandom): string[] {
  const some = (texts: readonly string[]): string[] => random.shuffled(texts).slice(0, 5);
  if (random.percent(4)) return some(TEXTS);
  if (random.percent(40)) {
    const [type, defaults] = random.pick(DEFAULTS);
    return [record("R", ""), ...some(defaults).map((value) => record("R", field("a", type, `,"default":${value}`)))];
  }
  const isNested = random.percent(50);
  return some(random.pick(TYPES)).map((type) => (isNested ? record("R", field("f", type)) : type));
}
