import type { Spend } from "./budget.ts";
import { LIST_KEYWORDS, type Schema, SINGLE_KEYWORDS } from "./schema.ts";
import { compareText } from "./values.ts";

/** A number that schemas share if they differ at most in their subschemas, and those subschemas. */
interface Shape {
  readonly signature: number;
  readonly children: readonly Schema[];
}

interface Pair {
  readonly a: Schema;
  readonly b: Schema;
  readonly parent?: Pair;
}

/** Decides whether two schemas have the same keywords, apart from annotations, after following all references. */
export class Equality {
  readonly #spend: Spend;
  readonly #signatures = new Map<string, number>();
  readonly #shapes = new Map<Schema, Shape>();
  readonly #results = new Map<string, boolean>();

  constructor(spend: Spend) {
    this.#spend = spend;
  }

  equal(first: Schema, second: Schema): boolean {
    const pairs = new Map<string, Pair>([[keyOf({ a: first, b: second }), { a: first, b: second }]]);
    for (const [key, pair] of pairs) {
      const known = this.#results.get(key);
      if (known) continue;
      const a = this.#shapeOf(pair.a);
      const b = this.#shapeOf(pair.b);
      if (known === false || a.signature !== b.signature) {
        for (let step: Pair | undefined = pair; step?.parent; step = step.parent) {
          this.#results.set(keyOf(step.parent), false);
        }
        return false;
      }
      this.#spend(a.children.length);
      for (const [index, child] of a.children.entries()) {
        const next = { a: child, b: b.children[index]!, parent: pair };
        if (!pairs.has(keyOf(next))) pairs.set(keyOf(next), next);
      }
    }
    for (const key of pairs.keys()) this.#results.set(key, true);
    return true;
  }

  #shapeOf(schema: Schema): Shape {
    let shape = this.#shapes.get(schema);
    if (shape) return shape;
    const children = [
      ...SINGLE_KEYWORDS.flatMap((keyword) => (schema[keyword] ? [[keyword, schema[keyword]] as const] : [])),
      ...LIST_KEYWORDS.flatMap((keyword) => schema[keyword]?.map((child) => [keyword, child] as const) ?? []),
      ...Array.from(schema.properties ?? [], ([name, child]) => [`property ${name}`, child] as const),
      ...(schema.patternProperties ?? []).map(([source, child]) => [`pattern ${source}`, child] as const),
      ...(schema.dependencies ?? []).map(([name, child]) => [`dependency ${name}`, child] as const),
    ].sort(([a], [b]) => compareText(a, b));
    const { values, ...assertions } = schema.assertions;
    const text = JSON.stringify([
      assertions,
      values && [...values.keys()].sort(),
      schema.unresolved,
      children.map(([label]) => label),
    ]);
    const signature = this.#signatures.getOrInsert(text, this.#signatures.size);
    shape = { signature, children: children.map(([, child]) => child) };
    this.#shapes.set(schema, shape);
    return shape;
  }
}

function keyOf({ a, b }: Pair): string {
  return `${a.id} ${b.id}`;
}
