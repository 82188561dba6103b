/** Generates related JSON Schemas: a random schema, and copies in which a few keywords are changed. */
import type { Family, Member, Random } from "./family.ts";
import { DERIVED_SCHEMAS } from "./json-serializers.ts";

export { listedDifferences } from "./json-differences.ts";

type Keywords = Record<string, unknown>;

const DIALECTS = [
  undefined,
  "http://json-schema.org/draft-04/schema#",
  "http://json-schema.org/draft-06/schema#",
  "http://json-schema.org/draft-07/schema#",
  "http://json-schema.org/draft-07/schema#",
  "https://json-schema.org/draft/2019-09/schema",
  "https://json-schema.org/draft/2020-12/schema",
  "https://json-schema.org/draft/2020-12/schema",
];
const NAMES = ["id", "name", "x_a", "x_b", "type"];
const TYPES = ["string", "integer", "number", "boolean", "null", "array", "object"];
const PATTERNS = ["^x_", "^(?!x_b)x_", "(?<=_)a$", "^(.)\\1", "^[a-z]+$", "(?i)^ID$", "^\\p{L}+$"];
const VALUES = ["a", "b", "c", 1, 2, 1.5, true, null, [1], { a: 1 }];
const KEYWORDS_BY_TYPE: Record<string, readonly string[]> = {
  string: ["minLength", "maxLength", "pattern", "format", "enum", "const"],
  integer: ["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf", "format", "enum"],
  number: ["minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"],
  array:
    "items items prefixItems additionalItems minItems maxItems uniqueItems contains minContains maxContains unevaluatedItems".split(
      " ",
    ),
  object: [
    ..."properties required required additionalProperties additionalProperties patternProperties".split(" "),
    ..."minProperties maxProperties propertyNames unevaluatedProperties".split(" "),
    ..."dependencies dependentRequired dependentSchemas".split(" "),
  ],
};
const ANNOTATIONS = ["title", "description", "default", "default", "readOnly", "connect.type", "examples"];
const COMBINATIONS = ["oneOf", "anyOf", "allOf"];
const ALL_KEYWORDS = [
  ...Object.values(KEYWORDS_BY_TYPE).flat(),
  ...ANNOTATIONS,
  ...COMBINATIONS,
  "not",
  "if",
  "then",
  "type",
];
const SCHEMA_MAPS = ["properties", "patternProperties", "definitions", "$defs", "dependentSchemas"];
const DATA_KEYWORDS = ["enum", "const", "default", "examples", "dependencies", "dependentRequired"];

/** No `$ref` here may name a URL that could be fetched, because Confluent's registry would request it. */
const UNUSUAL = [
  "true",
  "false",
  "{}",
  "[]",
  "null",
  '"string"',
  '{"type":"string"',
  '{"type":"string"} trailing',
  '{"type":"string",}',
  '{"type":"string","type":"integer"}',
  '{"type":"number","default":NaN,"examples":[Infinity,-Infinity]}',
  '{"type":"number","minimum":-0,"maximum":1e3,"examples":[1.50,0.0000001,-0.0,12E-1,1e400]}',
  '{"title":"\\u00e9\\u001f\\/\\ud83d\\ude00\\u007f","2":0,"1":0}',
  '{"type":[]}',
  '{"anyOf":[]}',
  '{"enum":[]}',
  '{"minLength":-1}',
  '{"multipleOf":0}',
  '{"pattern":"[a"}',
  '{"pattern":"*a"}',
  '{"pattern":"^a++(?>b)\\\\Q(\\\\E$"}',
  '{"type":"text"}',
  '{"$ref":"#"}',
  '{"$ref":"#/definitions/missing"}',
  '{"$ref":"missing.json"}',
  '{"$ref":"#a","definitions":{"a":{"$id":"#a","type":"string"}}}',
  '{"$schema":"https://json-schema.org/draft/2020-12/schema","$ref":"#a","$defs":{"a":{"$anchor":"a","type":"string"}}}',
  '{"$ref":"#/definitions/List<a>","definitions":{"List<a>":{"type":"array"}}}',
  '{"$ref":"#/definitions/List%3Ca%3E","definitions":{"List<a>":{"type":"array"}}}',
  '{"definitions":{"unused":{"type":"text","$ref":"#/missing"}}}',
  '{"$ref":"#/$defs/a","definitions":{"a":{"type":"string"}}}',
  '{"$schema":"urn:custom","type":"string"}',
  '{"$schema":"http://json-schema.org/schema#","minimum":0,"exclusiveMinimum":true}',
  '{"properties":{"a":{"type":"string","required":true}}}',
  '{"type":"string","maxLength":4294967295}',
  '{"type":"string","pattern":"^[^]*$"}',
];

export function generateFamily(random: Random): Family {
  return new Generator(random).family();
}

class Generator {
  readonly #random: Random;
  #dialect: string | undefined;
  /** What a `$ref` may name. */
  #targets: string[] = [];
  #documents = 0;

  constructor(random: Random) {
    this.#random = random;
    this.#dialect = this.#pick(DIALECTS);
  }

  family(): Family {
    const dependencies: (Member & { name: string })[] = [];
    if (this.#chance(0.25)) {
      const references: number[] = [];
      if (this.#chance(0.3)) {
        references.push(0);
        dependencies.push({ name: "base.json", schema: JSON.stringify(this.#document()), references: [] });
        this.#targets = ["base.json"];
      }
      const shared = this.#document();
      for (const version of [shared, this.#evolve(shared)]) {
        dependencies.push({ name: "shared.json", schema: JSON.stringify(version), references });
      }
      this.#targets = [
        "shared.json",
        ...this.#targets.filter((target) => target.startsWith("#/")).map((target) => `shared.json${target}`),
      ];
    }
    const versions = [this.#chance(0.15) ? this.#pick(DERIVED_SCHEMAS) : this.#document()];
    while (versions.length < 6) versions.push(this.#evolve(this.#pick(versions)));
    const texts = versions.map((version) => JSON.stringify(version));
    texts.push(this.#respell(this.#pick(versions)), JSON.stringify(this.#corrupt(this.#pick(versions))));
    if (this.#chance(0.5)) texts.push(this.#pick(UNUSUAL));
    const schemas = texts.map((schema) => ({
      schema,
      references: dependencies.length > 0 ? [dependencies.length - 1 - this.#below(2)] : [],
    }));
    return { schemaType: "JSON", dependencies, schemas };
  }

  #document(): Keywords {
    const document: Keywords = { $schema: this.#dialect };
    if (this.#chance(0.1)) document.$id = `app://shop/${this.#documents++}.json`;
    if (this.#chance(0.4)) {
      const keyword = this.#pick(["definitions", "$defs"]);
      this.#targets.push(`#/${keyword}/A`, `#/${keyword}/B`);
      if (this.#chance(0.3)) this.#targets.push("#");
      document[keyword] = { A: this.#typed("object", 1), B: this.#schema(1) };
    }
    return Object.assign(document, this.#chance(0.6) ? this.#typed("object", 2) : this.#schema(2));
  }

  #schema(depth: number): unknown {
    if (this.#chance(0.06)) return this.#pick([true, false, {}]);
    if (this.#targets.length > 0 && this.#chance(0.3)) {
      return this.#extend({ $ref: this.#pick(this.#targets) }, this.#chance(0.8) ? [] : ALL_KEYWORDS, 0);
    }
    if (depth > 0 && this.#chance(0.25)) {
      const keyword = this.#pick([...COMBINATIONS, ...COMBINATIONS, "not"]);
      return this.#extend({ [keyword]: this.#value(keyword, depth) }, ANNOTATIONS, depth);
    }
    return this.#typed(this.#pick(depth > 0 ? [...TYPES, "object", "array"] : [...TYPES, "string", "integer"]), depth);
  }

  #typed(type: string, depth: number): Keywords {
    const schema: Keywords = this.#chance(0.1)
      ? {}
      : { type: this.#chance(0.15) ? [...new Set([type, "null"])] : type };
    if (type === "object" && depth > 0) schema.properties = this.#value("properties", depth);
    this.#extend(schema, KEYWORDS_BY_TYPE[type] ?? [], depth);
    return this.#chance(0.3) ? this.#extend(schema, ANNOTATIONS, depth) : schema;
  }

  #extend(schema: Keywords, keywords: readonly string[], depth: number): Keywords {
    for (const keyword of this.#some(keywords, 0, 2)) schema[keyword] = this.#value(keyword, depth);
    return schema;
  }

  #value(keyword: string, depth: number): unknown {
    const schema = (): unknown => (depth < 0 ? { type: this.#pick(TYPES) } : this.#schema(depth - 1));
    const list = (): unknown[] => Array.from({ length: 1 + this.#below(3) }, schema);
    const names = (): string[] => this.#some(NAMES, 0, 3);
    const map = (keys: readonly string[], value: () => unknown): Keywords =>
      Object.fromEntries(this.#some(keys, 1, 3).map((key) => [key, value()]));
    if (/^(min|max)[A-Z]/.test(keyword)) return this.#below(4);
    if (/^(additional|unevaluated)/.test(keyword)) return this.#chance(0.65) ? this.#chance(0.25) : schema();
    if (keyword.startsWith("exclusive") && this.#dialect?.includes("04")) return this.#chance(0.5);
    if (/imum$/.test(keyword)) return this.#pick([-1, 0, 1.5, 10, 100]);
    if (keyword === "prefixItems" || COMBINATIONS.includes(keyword)) return list();
    const generators: Record<string, () => unknown> = {
      type: () => (this.#chance(0.7) ? this.#pick(TYPES) : this.#some(TYPES, 1, 3)),
      $ref: () => this.#pick(this.#targets.length > 0 ? this.#targets : ["#"]),
      multipleOf: () => this.#pick([1, 2, 3, 4, 6, 2.5, 0.5]),
      pattern: () => this.#pick(PATTERNS),
      format: () => this.#pick(["date-time", "email", "int32"]),
      enum: () => this.#some(VALUES, 1, 4),
      const: () => this.#pick(VALUES),
      default: () => this.#pick(VALUES),
      examples: () => this.#some(VALUES, 1, 2),
      title: () => this.#pick(NAMES),
      description: () => this.#pick(NAMES),
      "connect.type": () => this.#pick(["bytes", "int32"]),
      readOnly: () => this.#chance(0.5),
      uniqueItems: () => this.#chance(0.7),
      items: () => (this.#chance(this.#dialect?.includes("/draft/") ? 0.03 : 0.35) ? list() : schema()),
      required: names,
      properties: () => map(NAMES, schema),
      patternProperties: () => map(PATTERNS, schema),
      dependencies: () => map(NAMES, () => (this.#chance(0.6) ? names() : schema())),
      dependentRequired: () => map(NAMES, names),
      dependentSchemas: () => map(NAMES, schema),
    };
    return (generators[keyword] ?? schema)();
  }

  #evolve(original: Keywords): Keywords {
    const document = structuredClone(original);
    if (this.#chance(0.05)) document.$schema = this.#dialect = this.#pick(DIALECTS);
    do this.#change(this.#pick(subschemasOf(document)));
    while (this.#chance(0.3));
    return document;
  }

  #change(schema: Keywords): void {
    const present = Object.keys(schema).filter((key) => !["$schema", "definitions", "$defs"].includes(key));
    const keyword = this.#pick(present.length > 0 ? present : ["type"]);
    const value = schema[keyword];
    const set = (key: string): unknown => (schema[key] = this.#value(key, 1));
    const take = (): Keywords => {
      const taken = Object.fromEntries(present.map((key) => [key, schema[key]]));
      for (const key of present) delete schema[key];
      return taken;
    };
    const changeMembers = (): unknown => {
      const other = this.#value(keyword, 1);
      if (Array.isArray(value) && Array.isArray(other)) {
        return this.#chance(0.5) ? value.splice(this.#below(value.length), 1) : value.push(...other.slice(0, 1));
      }
      if (!isKeywords(value) || !isKeywords(other)) return set(keyword);
      if (this.#chance(0.5)) return delete value[this.#pick(Object.keys(value))];
      return Object.assign(value, Object.fromEntries(Object.entries(other).slice(0, 1)));
    };
    this.#pick<() => unknown>([
      changeMembers,
      changeMembers,
      changeMembers,
      () => delete schema[keyword],
      () => delete schema[keyword],
      () => set(keyword),
      () => set(this.#pick(KEYWORDS_BY_TYPE[String(schema.type)] ?? ANNOTATIONS)),
      () => set(this.#pick(KEYWORDS_BY_TYPE[String(schema.type)] ?? ALL_KEYWORDS)),
      () => set(this.#pick(ALL_KEYWORDS)),
      () => Object.assign(schema, { [this.#pick(COMBINATIONS)]: [take(), ...this.#some([{ type: "null" }], 0, 1)] }),
      () => {
        if (!COMBINATIONS.includes(keyword)) return take() && Object.assign(schema, this.#schema(1));
        delete schema[keyword];
        return Object.assign(schema, { [this.#pick(COMBINATIONS)]: value });
      },
    ])();
  }

  /** Returns the same schema with other white space, and possibly another order of members. */
  #respell(document: Keywords): string {
    const isReversed = this.#chance(0.6);
    const reorder = (_: string, value: unknown): unknown =>
      isReversed && isKeywords(value) ? Object.fromEntries(Object.entries(value).reverse()) : value;
    return JSON.stringify(document, reorder, 2);
  }

  /** Gives one keyword a value that probably has the wrong type. */
  #corrupt(original: Keywords): Keywords {
    const document = structuredClone(original);
    this.#pick(subschemasOf(document))[this.#pick([...ALL_KEYWORDS, "deprecated", "$comment"])] = this.#pick(VALUES);
    return document;
  }

  #some<T>(choices: readonly T[], min: number, max: number): T[] {
    const length = choices.length === 0 ? 0 : min + this.#below(max - min + 1);
    return [...new Set(Array.from({ length }, () => this.#pick(choices)))];
  }

  #pick<T>(choices: readonly T[]): T {
    const choice = choices[this.#below(choices.length)] as T;
    return typeof choice === "object" && VALUES.includes(choice as never) ? structuredClone(choice) : choice;
  }

  #below(limit: number): number {
    return Math.floor(this.#random() * limit);
  }

  #chance(probability: number): boolean {
    return this.#random() < probability;
  }
}

function isKeywords(value: unknown): value is Keywords {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns a schema and all schema objects in it. */
function subschemasOf(schema: unknown): Keywords[] {
  if (Array.isArray(schema)) return schema.flatMap(subschemasOf);
  if (!isKeywords(schema)) return [];
  const children = Object.entries(schema)
    .filter(([keyword]) => !DATA_KEYWORDS.includes(keyword))
    .map(([keyword, value]) => (SCHEMA_MAPS.includes(keyword) && isKeywords(value) ? Object.values(value) : value));
  return [schema, ...subschemasOf(children)];
}
