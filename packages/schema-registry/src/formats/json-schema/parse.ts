/** Parses a schema and its references, and resolves `$ref` among them. A URI is only a name: nothing is fetched. */
import { InvalidSchemaError, type SchemaSource } from "../format.ts";
import { isObject, type Json, parseJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { createBudget, type Spend } from "./budget.ts";
import { Cursor, type Draft, readAssertions, readSubschemas } from "./keywords.ts";
import { conditionalSubschemas, createSchema, flatten, type Schema } from "./schema.ts";
import { quote } from "./values.ts";

/** The base URI of a schema without `$id`. */
const DEFAULT_BASE = "schema://registry/";
const MAX_URI_LENGTH = 2048;
const DRAFTS: readonly (readonly [string, Draft])[] = [
  ["draft-04", 4],
  ["draft-06", 6],
  ["draft-07", 7],
  ["2019-09", 2019],
  ["2020-12", 2020],
];

interface Scope {
  readonly draft: Draft;
  readonly base: string;
  /** What a `$ref` in this document can name: by URI, by URI with an anchor, and by the name of a reference. */
  readonly targets: Map<string, Target>;
}

interface Target {
  readonly at: Cursor;
  readonly scope: Scope;
}

export function parseDocument(source: SchemaSource): { json: Json; root: Schema } {
  const parser = new Parser();
  const { at, scope } = parser.load(source, "", { draft: 7, base: DEFAULT_BASE });
  const root = parser.read(at, scope);
  parser.link();
  return { json: at.value, root };
}

class Parser {
  readonly #documents = new Map<SchemaSource, Target>();
  /** The URIs of all documents, for a `$ref` to an indirect reference or back to a referencing schema. */
  readonly #targets = new Map<string, Target>();
  readonly #schemas = new Map<Json, Target & { readonly schema: Schema }>();
  readonly #references: (Target & { readonly schema: Schema })[] = [];

  load(source: SchemaSource, name: string, parent: Omit<Scope, "targets">): Target {
    const loaded = this.#documents.get(source);
    if (loaded) return loaded;
    const document = parseJson(source.text, InvalidSchemaError);
    const at = new Cursor(document, document.value, `${name}#`, () => document.positionOf(document.value as object));
    const base = resolveUri(name, parent.base) ?? DEFAULT_BASE;
    const outer: Scope = { draft: parent.draft, base, targets: new Map() };
    this.read(at, outer);
    const target = this.#schemas.get(at.value) ?? { at, scope: outer };
    this.#documents.set(source, target);
    this.#define(base, target);
    for (const reference of source.references) {
      const referenced = this.load(reference, reference.name, target.scope);
      for (const key of [reference.name, resolveUri(reference.name, target.scope.base)]) {
        if (key !== undefined && !outer.targets.has(key)) outer.targets.set(key, referenced);
      }
    }
    return target;
  }

  read(at: Cursor, outer: Scope): Schema {
    if (typeof at.value === "boolean") return createSchema(at.path, at.value ? {} : { kinds: [] });
    if (!isObject(at.value)) at.expected("a schema (an object, true or false)");
    const known = this.#schemas.get(at.value);
    if (known) return known.schema;

    const scope = this.#enter(at, outer);
    const { draft } = scope;
    // Before 2019-09, the keywords next to `$ref` have no effect.
    const onlyReference = draft < 2019 && at.value.has("$ref");
    const schema = createSchema(at.path, onlyReference ? {} : readAssertions(at, draft));
    this.#schemas.set(at.value, { at, scope, schema });
    schema.hasDefault = at.value.has("default");
    if (!onlyReference) readSubschemas(schema, at, draft, (subschema) => this.read(subschema, scope));
    for (const keyword of ["title", "description", "format"]) at.get(keyword)?.string();
    for (const keyword of ["definitions", "$defs"]) {
      for (const [, definition] of at.get(keyword)?.members() ?? []) this.read(definition, scope);
    }
    // Dynamic references are resolved like `$ref`, to their initial target.
    for (const reference of [
      at.get("$ref"),
      draft === 2019 && at.get("$recursiveRef"),
      draft === 2020 && at.get("$dynamicRef"),
    ]) {
      if (reference) this.#references.push({ at: reference, scope, schema });
    }
    return schema;
  }

  /** Resolves all references, including those that are found in the process. */
  link(): void {
    for (const { at, scope, schema } of this.#references) {
      schema.allOf ??= [];
      schema.allOf.push(this.#resolve(at, scope));
    }
    const checked = new Set<Schema>();
    for (const { at, schema } of this.#references) rejectLoops(schema, at, new Set(), checked);
    const spend = createBudget(
      LIMITS.comparisons,
      () => new InvalidSchemaError("the schema combines too many subschemas with the unevaluated keywords"),
    );
    for (const { schema } of this.#schemas.values()) simplifyUnevaluated(schema, spend);
  }

  /** Applies `$schema` and `$id`, and defines the URIs of a schema object. */
  #enter(at: Cursor, outer: Scope): Scope {
    const dialect = at.get("$schema")?.string();
    const draft = DRAFTS.find(([name]) => dialect?.includes(name))?.[1] ?? outer.draft;
    const id = at.get(draft === 4 ? "id" : "$id");
    const [address, fragment] = splitFragment(id?.string() ?? "");
    const base = resolveUri(address, outer.base) ?? id!.expected(`a URI of at most ${MAX_URI_LENGTH} characters`);
    const scope = { draft, base, targets: outer.targets };
    if (address !== "") this.#define(base, { at, scope });
    for (const anchor of [fragment, at.get("$anchor")?.string(), at.get("$dynamicAnchor")?.string()]) {
      if (anchor) this.#define(`${base}#${anchor}`, { at, scope });
    }
    return scope;
  }

  #define(uri: string, target: Target): void {
    for (const targets of [target.scope.targets, this.#targets]) {
      if (!targets.has(uri)) targets.set(uri, target);
    }
  }

  #resolve(reference: Cursor, scope: Scope): Schema {
    const text = reference.string();
    const unresolved = (reason: string): never => reference.fail(`cannot resolve ${quote(text)}: ${reason}`);
    // The name of a reference may include a fragment, which then still selects a part of that schema.
    const [address, encoded] = splitFragment(text);
    const uri = resolveUri(address, scope.base) ?? address;
    const resource =
      scope.targets.get(uri) ??
      scope.targets.get(address) ??
      scope.targets.get(text) ??
      this.#targets.get(uri) ??
      unresolved("schemas are never fetched; register that schema and list it in the references under this name");
    const fragment = decodeFragment(encoded);
    let target = resource;
    if (fragment.startsWith("/")) {
      for (const token of fragment.slice(1).split("/")) {
        const key = token.replaceAll("~1", "/").replaceAll("~0", "~");
        const at = target.at.get(key) ?? unresolved(`${target.at.path} has no member ${quote(key)}`);
        target = this.#schemas.get(at.value) ?? { at, scope: target.scope };
      }
    } else if (fragment !== "") {
      target =
        resource.scope.targets.get(`${resource.scope.base}#${fragment}`) ?? unresolved("there is no such anchor");
    }
    return this.read(target.at, target.scope);
  }
}

function splitFragment(uri: string): [address: string, fragment: string] {
  const index = uri.indexOf("#");
  return index < 0 ? [uri, ""] : [uri.slice(0, index), uri.slice(index + 1)];
}

/** Decodes percent-encoding. Generators often leave names unencoded, so a malformed fragment is taken literally. */
function decodeFragment(fragment: string): string {
  try {
    return decodeURIComponent(fragment);
  } catch {
    return fragment;
  }
}

function resolveUri(address: string, base: string): string | undefined {
  if (address === "") return base;
  // A base such as a URN has no path to resolve against.
  const usable = [base, DEFAULT_BASE].find((candidate) => URL.canParse(address, candidate));
  const uri = usable && new URL(address, usable).href;
  return uri && uri.length <= MAX_URI_LENGTH ? uri : undefined;
}

/** Rejects a schema that applies itself to the same value, because validation against it would never end. */
function rejectLoops(schema: Schema, reference: Cursor, active: Set<Schema>, checked: Set<Schema>): void {
  if (checked.has(schema)) return;
  if (active.has(schema)) reference.fail(`${schema.path} refers to itself without descending into a property or item`);
  if (active.size > LIMITS.depth) reference.fail(`references are nested more than ${LIMITS.depth} levels deep`);
  active.add(schema);
  for (const next of [schema.allOf ?? [], schema.not ?? [], conditionalSubschemas(schema)].flat()) {
    rejectLoops(next, reference, active, checked);
  }
  active.delete(schema);
  checked.add(schema);
}

/**
 * Rewrites `unevaluatedProperties` as `additionalProperties` and `unevaluatedItems` as `items`, which can be compared,
 * if the evaluated properties and items are the same for every value.
 */
function simplifyUnevaluated(schema: Schema, spend: Spend): void {
  const { unevaluatedProperties, unevaluatedItems } = schema;
  if (!unevaluatedProperties && !unevaluatedItems) return;
  const parts = flatten([schema], spend);
  for (const part of parts) {
    const conditional = conditionalSubschemas(part).length;
    spend(conditional + (part.properties?.size ?? 0) + (part.patternProperties?.length ?? 0));
    if (conditional > 0) return;
  }
  const others = parts.slice(1);
  const any = createSchema(schema.path);
  if (unevaluatedProperties) {
    delete schema.unevaluatedProperties;
    if (!parts.some((part) => part.additionalProperties || part.unevaluatedProperties)) {
      const names = others.flatMap((part) => [...(part.properties?.keys() ?? [])]);
      const patterns = others.flatMap((part) => part.patternProperties ?? []);
      schema.properties = new Map([...names.map((name) => [name, any] as const), ...(schema.properties ?? [])]);
      schema.patternProperties = [...(schema.patternProperties ?? []), ...patterns];
      schema.additionalProperties = unevaluatedProperties;
    }
  }
  if (unevaluatedItems && !parts.some((part) => part.contains)) {
    delete schema.unevaluatedItems;
    if (!parts.some((part) => part.items || part.unevaluatedItems)) {
      const length = parts.reduce((longest, part) => Math.max(longest, part.prefixItems?.length ?? 0), 0);
      spend(length);
      schema.prefixItems = Array.from({ length }, (_, index) => schema.prefixItems?.[index] ?? any);
      schema.items = unevaluatedItems;
    }
  }
}
