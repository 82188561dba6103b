/** Parses a schema and its references, and resolves `$ref` among them. A URI is only a name: nothing is fetched. */
import { InvalidSchemaError, type SchemaSource } from "../format.ts";
import { isArray, isObject, parseJson } from "../json-text.ts";
import { LIMITS, scaleLimit } from "../limits.ts";
import { createBudget, type Spend } from "./budget.ts";
import { Cursor, type Document, type Draft, type Scope } from "./cursor.ts";
import { abbreviate, quote } from "./values.ts";

/** The base URI of a schema without `$id`. */
const DEFAULT_BASE = "schema://registry/";
/** Prefix of the URI of an anchor that `id` defines in a later draft, so that one from `$id` takes precedence. */
const DRAFT_4_ANCHOR = "id ";
/** A longer `$id` has no effect. */
const MAX_URI_LENGTH = 2048;
/** The total length of all resolved URIs, which can be far longer than the text if a base URI is long. */
const MAX_URI_CHARACTERS = 32 * 1024 * 1024;
const DRAFTS: readonly (readonly [string, Draft])[] = [
  ["draft-04", 4],
  ["draft-06", 6],
  ["draft-07", 7],
  ["2019-09", 2019],
  ["2020-12", 2020],
];
/** The keywords whose members are named by the schema's author, and those that contain data instead of schemas. */
const MAP_KEYWORDS = /^(properties|patternProperties|definitions|\$defs|dependencies|dependentSchemas)$/;
const DATA_KEYWORDS = /^(enum|const|default|examples)$/;
const META_SCHEMA = /^https?:\/\/json-schema\.org\/(draft-0[467]|draft\/(2019-09|2020-12))\/schema#?$/;

/** Tests whether a `$ref` names the schema of all schemas of a draft, which needs no reference. */
export function isMetaSchema(reference: string): boolean {
  return META_SCHEMA.test(reference);
}

export class Documents {
  readonly root: Cursor;
  readonly #roots = new Map<SchemaSource, Cursor>();
  readonly #tops = new Map<Document, Cursor>();
  /** The URIs of all documents, for a `$ref` to an indirect reference or back to a referencing schema. */
  readonly #targets = new Map<string, Cursor>();
  readonly #maxContainers: number;
  readonly #spendContainers: Spend;
  readonly #spendCharacters: Spend;

  /** @param isStrict Whether a malformed keyword is an error in `source` itself. It never is in a reference. */
  constructor(source: SchemaSource, isStrict: boolean) {
    const containers = scaleLimit(LIMITS.containers, source.isStored);
    const characters = scaleLimit(MAX_URI_CHARACTERS, source.isStored);
    this.#maxContainers = containers;
    this.#spendContainers = createBudget(
      containers,
      () => new InvalidSchemaError(`the schema and its references have more than ${containers} objects and arrays`),
    );
    this.#spendCharacters = createBudget(
      characters,
      () => new InvalidSchemaError(`the URIs of $id and $ref have more than ${characters} characters in total`),
    );
    this.root = this.#load(source, "", { draft: 7, base: DEFAULT_BASE }, isStrict);
  }

  /** Returns the target of a `$ref`, or the reason why there is none. */
  resolve(reference: string, { document, draft, base }: Scope): Cursor | string {
    const failure = (reason: string): string => `cannot resolve ${quote(reference)}: ${reason}`;
    // The name of a reference may include a fragment, which then still selects a part of that schema.
    const [address, encoded] = splitFragment(reference);
    const uri = this.#resolveUri(address, base) ?? address;
    const { targets } = document;
    const target = targets.get(uri) ?? targets.get(address) ?? targets.get(reference) ?? this.#targets.get(uri);
    if (!target) {
      return failure("schemas are never fetched; register that schema and list it in the references under this name");
    }
    const fragment = decodeFragment(encoded);
    if (fragment === "") return target;
    if (!fragment.startsWith("/")) {
      const anchor = this.#anchorUri(target.scope, fragment);
      const anchors = target.scope.document.targets;
      return anchors.get(anchor) ?? anchors.get(DRAFT_4_ANCHOR + anchor) ?? failure("there is no such anchor");
    }
    const found = followPointer(target, fragment);
    // Up to draft 7, Confluent's registry starts at the top of the document even inside a subschema with an `$id`.
    const fallback =
      typeof found === "string" && address === "" && draft < 2019
        ? followPointer(this.#tops.get(document)!, fragment)
        : found;
    return typeof fallback === "string" ? failure(found as string) : fallback;
  }

  #load(source: SchemaSource, name: string, parent: Omit<Scope, "document">, isStrict: boolean): Cursor {
    const loaded = this.#roots.get(source);
    if (loaded) return loaded;
    const json = parseJson(source.text, InvalidSchemaError, true, this.#maxContainers);
    this.#spendContainers(json.containerCount);
    const document: Document = { json, scopes: new Map(), targets: new Map() };
    const base = this.#resolveUri(name, parent.base) ?? DEFAULT_BASE;
    const root = new Cursor(json.value, `${abbreviate(name)}#`, { document, draft: parent.draft, base }, isStrict);
    this.#roots.set(source, root);
    this.#tops.set(document, root);
    this.#index(root);
    this.#define(base, root);
    for (const reference of source.references) {
      const referenced = this.#load(reference, reference.name, root.scope, false);
      for (const key of [reference.name, this.#resolveUri(reference.name, root.scope.base)]) {
        if (key !== undefined && !document.targets.has(key)) document.targets.set(key, referenced);
      }
    }
    return root;
  }

  /** Finds the scopes and anchors in a schema, including those under unknown keywords. */
  #index(at: Cursor): void {
    if (isArray(at.value)) at.items((item) => this.#index(item));
    if (!isObject(at.value)) return;
    this.#enter(at);
    for (const [keyword, value] of at.value) {
      if (!(isObject(value) || isArray(value)) || DATA_KEYWORDS.test(keyword)) continue;
      if (isObject(value) && MAP_KEYWORDS.test(keyword)) at.get(keyword)!.members((member) => this.#index(member));
      else this.#index(at.get(keyword)!);
    }
  }

  /** Applies `$schema` and `$id`, and defines the URIs of a schema object. */
  #enter(at: Cursor): void {
    const textOf = (keyword: string): string | undefined => {
      const value = at.get(keyword)?.value;
      return typeof value === "string" ? value : undefined;
    };
    const outer = at.scope;
    const dialect = textOf("$schema");
    const draft = DRAFTS.find(([name]) => dialect?.includes(name))?.[1] ?? outer.draft;
    const [address, fragment] = splitFragment((draft === 4 ? textOf("id") : undefined) ?? textOf("$id") ?? "");
    const base = this.#resolveUri(address, outer.base) ?? outer.base;
    const isUnversioned = dialect?.includes("json-schema.org/schema") ?? outer.isUnversioned ?? false;
    if (dialect !== undefined || address !== "") {
      outer.document.scopes.set(at.value, { ...outer, draft, base, isUnversioned });
    }
    if (address !== "") this.#define(base, at);
    for (const anchor of [fragment, textOf("$anchor"), textOf("$dynamicAnchor")]) {
      if (anchor) this.#define(this.#anchorUri(at.scope, anchor), at);
    }
    // Many schemas are written for draft 4, but do not say so.
    const id = draft === 6 || draft === 7 ? textOf("id") : undefined;
    if (id?.startsWith("#")) this.#define(DRAFT_4_ANCHOR + this.#anchorUri(at.scope, id.slice(1)), at);
  }

  #define(uri: string, target: Cursor): void {
    for (const targets of [target.scope.document.targets, this.#targets]) {
      if (!targets.has(uri)) targets.set(uri, target);
    }
  }

  #anchorUri({ base }: Scope, anchor: string): string {
    this.#spendCharacters(base.length);
    return `${base}#${anchor}`;
  }

  #resolveUri(address: string, base: string): string | undefined {
    if (address === "") return base;
    this.#spendCharacters(address.length + base.length);
    // A base such as a URN has no path to resolve against.
    const usable = [base, DEFAULT_BASE].find((candidate) => URL.canParse(address, candidate));
    const uri = usable && new URL(address, usable).href;
    return uri && uri.length <= MAX_URI_LENGTH ? uri : undefined;
  }
}

/** Returns the target of a JSON Pointer, or the reason why there is none. */
function followPointer(start: Cursor, fragment: string): Cursor | string {
  let target = start;
  const keys = fragment.split("/").map((token) => token.replaceAll("~1", "/").replaceAll("~0", "~"));
  // Confluent's registry also looks for a member of the top-level `$defs` in `definitions`.
  if (keys[1] === "$defs" && keys[2] !== undefined && !target.get("$defs")?.has(keys[2])) {
    if (target.get("definitions")?.has(keys[2])) keys[1] = "definitions";
  }
  for (const key of keys.slice(1)) {
    const member: Cursor | undefined = target.get(key);
    if (!member) return `${target.path} has no member ${quote(key)}`;
    target = member;
  }
  return target;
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
