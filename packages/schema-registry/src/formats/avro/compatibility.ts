/**
 * Schema resolution from the Avro specification, with the verdicts and the problem codes of Java's
 * `SchemaCompatibility`. Logical types are ignored, as they are there.
 *
 * Each pair of types is compared once, and a pair that is still being compared counts as compatible, which ends
 * recursion. A chain of named types can be far longer than the schema is deep, so comparisons are generators that run
 * on an explicit stack.
 */
import { InvalidSchemaError } from "../format.ts";
import { LIMITS } from "../limits.ts";
import {
  type AvroType,
  abbreviate,
  describeType,
  isNamed,
  isPrimitive,
  type NamedType,
  type RecordType,
  type UnionType,
} from "./types.ts";

const MAX_REASONS = 100;
const MAX_PATH_STEPS = 20;

/** The writer's types that each of the reader's types accepts besides itself. */
const PROMOTIONS: Partial<Record<AvroType["kind"], readonly AvroType["kind"][]>> = {
  long: ["int"],
  float: ["int", "long"],
  double: ["int", "long", "float"],
  bytes: ["string"],
  string: ["bytes"],
};

interface Path {
  readonly parent?: Path;
  readonly step: string;
}

interface Problem {
  readonly code: string;
  readonly path: Path;
  /** Deferred, because most problems are discarded when another branch of a union matches. */
  readonly describe: () => string;
}

type Pair = readonly [reader: AvroType, writer: AvroType, path: Path];
/** Yields the pairs that must be compared before it can continue. */
type Comparison = Generator<Pair, void, void>;

/** Returns the reasons why `reader` cannot read data that was written with `writer`. */
export function findIncompatibilities(reader: AvroType, writer: AvroType): string[] {
  const problems = new Checker().check([reader, writer, { step: isNamed(reader) ? reader.name : "$" }]);
  return [...new Set(problems)]
    .slice(0, MAX_REASONS)
    .map(({ code, path, describe }) => `${code} at ${printPath(path)}: ${describe()}`);
}

class Checker {
  readonly #problems: Problem[] = [];
  /** The first problem of each pair of reader and writer, or null if none is known. */
  readonly #results = new Map<AvroType, Map<AvroType, Problem | null>>();
  readonly #branches = new Map<UnionType, Map<string, AvroType[]>>();
  #comparisons = 0;

  check(root: Pair): Problem[] {
    const stack = [this.#compareOnce(...root)];
    while (stack.length > 0) {
      const next = stack.at(-1)!.next();
      if (next.done) stack.pop();
      else stack.push(this.#compareOnce(...next.value));
    }
    return this.#problems;
  }

  *#compareOnce(reader: AvroType, writer: AvroType, path: Path): Comparison {
    this.#count(1);
    // A mismatch with a primitive type is reported at every path where it occurs.
    if (isPrimitive(reader.kind) || isPrimitive(writer.kind)) return yield* this.#compare(reader, writer, path);
    const results = this.#results.getOrInsertComputed(reader, () => new Map());
    const known = results.get(writer);
    if (known) this.#problems.push(known);
    if (known !== undefined) return;
    results.set(writer, null);
    const start = this.#problems.length;
    yield* this.#compare(reader, writer, path);
    results.set(writer, this.#problems[start] ?? null);
  }

  *#compare(reader: AvroType, writer: AvroType, path: Path): Comparison {
    if (writer.kind === "union") {
      for (const branch of writer.branches) yield [reader, branch, path];
    } else if (reader.kind === "union") {
      yield* this.#compareBranches(reader, writer, path);
    } else if (reader.kind !== writer.kind) {
      if (!PROMOTIONS[reader.kind]?.includes(writer.kind))
        this.#report("TYPE_MISMATCH", path, cannotRead(reader, writer));
    } else if ("element" in reader && "element" in writer) {
      yield [reader.element, writer.element, { parent: path, step: reader.kind === "array" ? "[]" : "{}" }];
    } else if (isNamed(reader) && isNamed(writer)) {
      yield* this.#compareNamed(reader, writer, path);
    }
  }

  *#compareBranches(reader: UnionType, writer: AvroType, path: Path): Comparison {
    const start = this.#problems.length;
    const branches = this.#branchesByKey(reader);
    for (const key of writerKeys(writer)) {
      for (const branch of branches.get(key) ?? []) {
        const before = this.#problems.length;
        yield [branch, writer, path];
        if (this.#problems.length > before) continue;
        this.#problems.length = start;
        return;
      }
    }
    // If a branch of the right type failed, its problems are the more precise reasons.
    if (this.#problems.length === start) this.#report("MISSING_UNION_BRANCH", path, cannotRead(reader, writer));
  }

  *#compareNamed(reader: NamedType, writer: NamedType, path: Path): Comparison {
    this.#count(reader.aliases.length);
    const keys = writerKeys(writer);
    if (!readerKeys(reader).some((key) => keys.includes(key))) {
      this.#report("NAME_MISMATCH", path, () => `${cannotRead(reader, writer)()}; keep the name or add an alias`);
    }
    if (reader.kind === "record" && writer.kind === "record") yield* this.#compareFields(reader, writer, path);
    if (reader.kind === "fixed" && writer.kind === "fixed" && reader.size !== writer.size) {
      this.#report(
        "FIXED_SIZE_MISMATCH",
        path,
        () => `the reader's size is ${reader.size}, the writer's ${writer.size}`,
      );
    }
    if (reader.kind === "enum" && writer.kind === "enum" && reader.default === undefined) {
      this.#count(writer.symbols.length);
      const missing = writer.symbols.filter((symbol) => !reader.indexes.has(symbol));
      if (missing.length === 0) return;
      this.#report(
        "MISSING_ENUM_SYMBOLS",
        path,
        () => `the reader's ${describeType(reader)} has no default and lacks the symbols ${list(missing)}`,
      );
    }
  }

  *#compareFields(reader: RecordType, writer: RecordType, parent: Path): Comparison {
    for (const field of reader.fields.values()) {
      this.#count(1 + field.aliases.length);
      const path = { parent, step: `.${field.name}` };
      const names = [field.name, ...field.aliases].filter((name) => writer.fields.has(name));
      if (names.length === 1) {
        yield [field.type, writer.fields.get(names[0]!)!.type, path];
      } else if (names.length > 1) {
        this.#report(
          "AMBIGUOUS_FIELD_ALIAS",
          path,
          () => `the name and aliases of the reader's field match more than one of the writer's fields: ${list(names)}`,
        );
      } else if (!field.hasValidDefault) {
        this.#report(
          "READER_FIELD_MISSING_DEFAULT_VALUE",
          path,
          () => "the reader's field has no valid default value and is missing from the writer's schema",
        );
      }
    }
  }

  /** Indexes a union, so that comparing two large unions does not take quadratic time. */
  #branchesByKey(union: UnionType): Map<string, AvroType[]> {
    let index = this.#branches.get(union);
    if (index !== undefined) return index;
    index = new Map();
    for (const branch of union.branches) {
      for (const key of readerKeys(branch)) {
        this.#count(1);
        index.getOrInsert(key, []).push(branch);
      }
    }
    this.#branches.set(union, index);
    return index;
  }

  #report(code: string, path: Path, describe: () => string): void {
    this.#problems.push({ code, path, describe });
  }

  #count(comparisons: number): void {
    this.#comparisons += comparisons;
    if (this.#comparisons <= LIMITS.comparisons) return;
    throw new InvalidSchemaError(`the compatibility check needs more than ${LIMITS.comparisons} comparisons`);
  }
}

/** A reader's type can match a writer's type only if this list and {@link writerKeys} have a key in common. */
function readerKeys(type: AvroType): string[] {
  if (!isNamed(type)) return [type.kind, ...(PROMOTIONS[type.kind] ?? [])];
  // In Java, a type that has a namespace never matches through an alias that has none.
  const aliases = type.aliases.filter((alias) => alias.namespace !== "" || type.namespace === "");
  return [`name ${type.name}`, ...aliases.map((alias) => `alias ${alias.fullName}`)];
}

function writerKeys(type: AvroType): string[] {
  return isNamed(type) ? [`name ${type.name}`, `alias ${type.fullName}`] : [type.kind];
}

function cannotRead(reader: AvroType, writer: AvroType): () => string {
  return () => `the reader's ${describeType(reader)} cannot read the writer's ${describeType(writer)}`;
}

function list(names: readonly string[]): string {
  return abbreviate(names.join(", "));
}

function printPath(last: Path): string {
  const steps: string[] = [];
  let path: Path | undefined = last;
  for (; path !== undefined && steps.length < MAX_PATH_STEPS; path = path.parent) steps.unshift(abbreviate(path.step));
  return `${path === undefined ? "" : "..."}${steps.join("")}`;
}
