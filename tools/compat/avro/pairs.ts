/** Generates a random Avro schema and a changed copy of it. Some of the results are invalid. */
import type { SeededRandom } from "../../../packages/testkit/src/seeded-random.ts";

/** A type. One named type can occur several times, also within itself. */
interface Type {
  kind: string;
  /** The element of an array or map, or the branches of a union. */
  children: Type[];
  fields: Field[];
  name?: string;
  namespace?: string;
  /** The other members of the JSON object. */
  members: Record<string, unknown> & { symbols?: string[] };
}

interface Field {
  name: string;
  type: Type;
  hasDefault: boolean;
  members: Record<string, unknown>;
}

export interface History {
  /** Each part may use the types of the parts before it. */
  readonly parts: readonly { readonly name: string; readonly schema: string }[];
  readonly versions: readonly { readonly whole: unknown; readonly withoutParts: unknown }[];
}

const PRIMITIVES = ["null", "boolean", "int", "long", "float", "double", "bytes", "string"];
const PROMOTIONS: Record<string, string> = { int: "long", long: "float", float: "double", string: "bytes" };
const NAMESPACES = ["", "a", "a", "a", "a.b", "c"];
const LOGICAL_TYPES: Record<string, object[]> = {
  int: [{ logicalType: "date" }, { logicalType: "time-millis" }],
  long: [{ logicalType: "timestamp-millis" }, { logicalType: "timestamp-micros" }],
  string: [{ logicalType: "uuid" }, { "avro.java.string": "String" }],
  bytes: [
    { precision: 4, logicalType: "decimal", scale: 2 },
    { logicalType: "decimal", precision: 9 },
  ],
  fixed: [{ logicalType: "decimal", precision: 2 }, { logicalType: "duration" }],
};
const ANNOTATIONS = [{ doc: 'é "\u001f\n' }, { z: 1, b: [0.5, 1e21, 1e-7, null] }, { custom: { y: true, x: "/" } }];
const DEFAULTS: Record<string, unknown> = { null: null, boolean: true, int: -1, long: 2 ** 40, float: 1.5, double: 2 };

export class PairGenerator {
  readonly #random: SeededRandom;
  #named: Type[] = [];
  #all: Type[] = [];
  #counter = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  next(): { reader: string; writer: string } {
    const root = this.#root();
    const before = JSON.stringify(toJson(root, "", new Set()));
    for (let count = this.#random.pick([1, 1, 1, 2, 2, 4]); count > 0; count--)
      this.#change(this.#random.pick(this.#all));
    const after = JSON.stringify(toJson(root, "", new Set()));
    if (before === after) return this.next();
    return this.#random.percent(80) ? { reader: after, writer: before } : { reader: before, writer: after };
  }

  /** Returns successive versions of a schema, some of whose named types may also be schemas of their own. */
  history(length: number): History {
    const random = this.#random;
    const root = this.#root();
    // A type that is created later cannot contain an earlier one, except by reusing it.
    const extracted = this.#named.filter((type) => type !== root && random.percent(25)).reverse();
    const known = new Set<Type>();
    const parts = extracted.flatMap((type) =>
      known.has(type) ? [] : [{ name: fullName(type), schema: JSON.stringify(toJson(type, "", known)) }],
    );
    const versions = Array.from({ length }, (_, index) => {
      if (index > 0) this.#change(random.pick(this.#all));
      // The inner types of a part are either used by name, or defined again as Java's serializer does.
      const omitted = new Set(random.percent(50) ? known : extracted);
      return { whole: toJson(root, "", new Set()), withoutParts: toJson(root, "", omitted) };
    });
    return { parts, versions };
  }

  #root(): Type {
    this.#named = [];
    this.#all = [];
    this.#counter = 0;
    return this.#random.percent(80) ? this.#create("record", 3) : this.#type(3);
  }

  #type(depth: number): Type {
    const random = this.#random;
    if (this.#named.length > 0 && random.percent(18)) return random.pick(this.#named);
    if (depth <= 0 || random.percent(30)) return this.#create(random.pick(PRIMITIVES), 0);
    return this.#create(random.pick(["record", "record", "union", "union", "enum", "fixed", "array", "map"]), depth);
  }

  #create(kind: string, depth: number): Type {
    const random = this.#random;
    const type: Type = { kind, children: [], fields: [], members: this.#annotations() };
    this.#all.push(type);
    if (LOGICAL_TYPES[kind] && random.percent(30)) Object.assign(type.members, random.pick(LOGICAL_TYPES[kind]));
    if (["record", "enum", "fixed"].includes(kind)) {
      // Types in different namespaces sometimes share a name.
      type.name = this.#named.length > 0 && random.percent(5) ? random.pick(this.#named).name! : `T${this.#counter++}`;
      type.namespace = random.pick(NAMESPACES);
      this.#named.push(type);
    }
    if (kind === "fixed") type.members.size = random.between(1, 3);
    if (kind === "enum") type.members.symbols = ["A", "B", "C"].slice(0, random.between(1, 3));
    if (kind === "enum" && random.percent(40)) type.members.default = "A";
    if (kind === "array" || kind === "map") type.children.push(this.#type(depth - 1));
    for (let count = random.between(1, 4); count > 0; count--) {
      if (kind === "record") type.fields.push(this.#field(depth));
      if (kind === "union") this.#addBranch(type, depth);
    }
    return type;
  }

  #field(depth: number): Field {
    const members = this.#annotations();
    if (this.#random.percent(5)) members.order = this.#random.pick(["ascending", "descending", "ignore"]);
    return { name: `f${this.#counter++}`, type: this.#type(depth - 1), hasDefault: this.#random.percent(50), members };
  }

  #annotations(): Record<string, unknown> {
    return this.#random.percent(10) ? { ...this.#random.pick(ANNOTATIONS) } : {};
  }

  #addBranch(union: Type, depth: number): void {
    const branch = this.#random.percent(25) ? this.#create("null", 0) : this.#type(depth - 1);
    if (branch.kind === "union" || union.children.some((other) => fullName(other) === fullName(branch))) return;
    union.children.splice(this.#random.below(union.children.length + 1), 0, branch);
  }

  #change(type: Type): void {
    const random = this.#random;
    const { kind, members, children } = type;
    if (type.name !== undefined && random.percent(30)) {
      if (random.percent(60)) members.aliases = [random.pick([type.name, `${type.namespace}.${type.name}`])];
      if (random.percent(70)) type.name = `T${this.#counter++}`;
      if (random.percent(40)) type.namespace = random.pick(NAMESPACES);
    } else if (kind === "record") this.#changeFields(type);
    else if (kind === "fixed") members.size = random.between(1, 3);
    else if (kind === "enum") {
      members.symbols = random.shuffled(["A", ...["B", "C", "D"].filter(() => random.percent(50))]);
      if (random.percent(30)) members.default = members.default ? undefined : "A";
    } else if (kind === "union") {
      if (random.percent(50)) this.#addBranch(type, 2);
      else type.children = random.shuffled(children).slice(random.below(2));
    } else if (children.length > 0) children[0] = this.#type(2);
    else {
      type.kind = (random.percent(70) && PROMOTIONS[kind]) || random.pick(PRIMITIVES);
      type.members = { ...random.pick(LOGICAL_TYPES[type.kind] ?? [{}]) };
    }
  }

  #changeFields(record: Type): void {
    const random = this.#random;
    const change = random.pick(["add", "add", "remove", "rename", "alias", "replace", "wrap", "unwrap", "reorder"]);
    if (change === "add" || record.fields.length === 0) {
      record.fields.push(this.#field(2));
      return;
    }
    const field = random.pick(record.fields);
    if (change === "remove") record.fields.splice(record.fields.indexOf(field), 1);
    if (change === "rename" && random.percent(70)) field.members.aliases = [field.name];
    if (change === "rename") field.name = `f${this.#counter++}`;
    if (change === "alias") field.members.aliases = ["unused", random.pick(record.fields).name];
    if (change === "replace") field.type = this.#type(2);
    if (change === "wrap") {
      field.type = { kind: "union", children: [this.#create("null", 0), field.type], fields: [], members: {} };
    }
    if (change === "unwrap") field.type = field.type.children[0] ?? field.type;
    if (change === "reorder") record.fields = random.shuffled(record.fields);
  }
}

function fullName({ kind, name, namespace }: Type): string {
  return name === undefined ? kind : namespace ? `${namespace}.${name}` : name;
}

function toJson(type: Type, enclosing: string, defined: Set<Type>): unknown {
  const { kind, name, namespace = enclosing, members } = type;
  if (defined.has(type)) return namespace === enclosing ? name : fullName(type);
  if (name !== undefined) defined.add(type);
  const children = type.children.map((child) => toJson(child, namespace, defined));
  if (kind === "union") return children;
  if (name === undefined) {
    if (children.length > 0) return { ...members, type: kind, [kind === "array" ? "items" : "values"]: children[0] };
    return Object.keys(members).length > 0 ? { ...members, type: kind } : kind;
  }
  const fields = type.fields.map((field) => ({
    ...field.members,
    name: field.name,
    default: field.hasDefault ? defaultOf(field.type) : undefined,
    type: toJson(field.type, namespace, defined),
  }));
  const names = namespace === "c" ? { name: fullName(type) } : { namespace, name };
  return { ...members, ...names, type: kind, fields: kind === "record" ? fields : undefined };
}

/** Returns a valid default, or undefined for a record. */
function defaultOf({ kind, children }: Type): unknown {
  if (kind === "union") {
    // Avro 1.12.2 fails with "Schema fields not set yet" if it tries the default {} on a recursive record branch.
    const hasRecord = children.some((child) => child.kind === "record");
    const branches = children.filter((child) => !hasRecord || child.kind !== "map");
    return branches.map(defaultOf).findLast((value) => value !== undefined);
  }
  if (kind === "record") return undefined;
  return kind in DEFAULTS ? DEFAULTS[kind] : kind === "array" ? [] : kind === "map" ? {} : "A";
}
