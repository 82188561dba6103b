import { RegistryError } from "../errors.ts";
import type { Operation, Permissions } from "../ports.ts";
import { type Fields, parseInt32 } from "../state/fields.ts";
import type { Schema } from "../state/model.ts";
import type { RegistryState } from "../state/registry-state.ts";
import { Pending, type RunTask, SchemaParser } from "../state/schema-parser.ts";
import type { RequestStore } from "../state/store.ts";
import type { SubjectTurn } from "./subject-turn.ts";

const MAX_SUBJECT_LENGTH = 1024;

/** An authenticated request, as a handler sees it. */
export class Call {
  readonly store: RequestStore;
  readonly parser: SchemaParser;
  readonly query: URLSearchParams;
  readonly turn: SubjectTurn;
  /** The subject in the path, after aliases are resolved. Null on a route without one. */
  subject: string | null = null;
  /** The version, id or GUID in the path. */
  selector = "";
  body: Fields = {};
  /** Null if the registry has no authorizer. */
  readonly #permissions: Permissions | null;
  /** Whether the client may read a referenced subject. */
  #mayRead: Map<string, boolean> | undefined;

  constructor(
    store: RequestStore,
    permissions: Permissions | null,
    query: URLSearchParams,
    runTask: RunTask,
    turn: SubjectTurn,
  ) {
    this.turn = turn;
    this.parser = new SchemaParser(store, runTask);
    this.store = store;
    this.#permissions = permissions;
    this.query = query;
  }

  get state(): RegistryState {
    return this.store.state;
  }

  flag(name: string): boolean {
    return this.query.get(name)?.toLowerCase() === "true";
  }

  /** Applies the `offset` and `limit` parameters. A limit of 0 or less means no limit. */
  page<T>(items: readonly T[]): T[] {
    const offset = Math.max(0, this.#integer("offset", 0));
    const limit = this.#integer("limit", -1);
    return items.slice(offset, limit <= 0 ? undefined : offset + limit);
  }

  /** Throws unless the operation is allowed on all of the subjects. */
  async authorize(operation: Operation, subjects: readonly (string | null)[]): Promise<void> {
    if (this.#permissions === null || subjects.length === 0) return;
    const allowed = new Set(await this.#permissions.filter(operation, subjects));
    const denied = subjects.find((subject) => !allowed.has(subject));
    if (denied === undefined) return;
    const resource = denied === null ? "the registry" : `subject '${denied}'`;
    throw new RegistryError("forbidden", `User is denied operation ${operation} on ${resource}`);
  }

  /** Returns the items whose subject the client may read. */
  async readable<T extends { readonly subject: string }>(items: readonly T[]): Promise<readonly T[]> {
    if (this.#permissions === null || items.length === 0) return items;
    const candidates = [...items];
    const subjects = [...new Set(candidates.map(({ subject }) => subject))];
    const allowed = new Set(await this.#permissions.filter("read", subjects));
    return candidates.filter(({ subject }) => allowed.has(subject));
  }

  /**
   * Returns whether the client may read every subject that a schema references, directly or indirectly. Otherwise no
   * response may depend on the parsed schema. Like the methods of the parser, this one can throw `Pending`.
   */
  mayReadReferences(schema: Schema): boolean {
    const permissions = this.#permissions;
    if (permissions === null) return true;
    this.#mayRead ??= new Map();
    const known = this.#mayRead;
    // A schema with too many references is never parsed, so the indirect ones have no effect.
    const references = this.state.allReferences(schema) ?? schema.references;
    const subjects = [...new Set(references.map(({ subject }) => subject))];
    const unknown = subjects.filter((subject) => !known.has(subject));
    if (unknown.length === 0) return subjects.every((subject) => known.get(subject));
    throw new Pending(async () => {
      const allowed = new Set(await permissions.filter("read", unknown));
      for (const subject of unknown) known.set(subject, allowed.has(subject));
    });
  }

  /** @param what Names the schema in the error, which cannot name a subject that is referenced indirectly. */
  authorizeReferences(schema: Schema, what: string): void {
    if (this.mayReadReferences(schema)) return;
    throw new RegistryError("forbidden", `User is denied operation read on a subject that ${what} references`);
  }

  #integer(name: string, fallback: number): number {
    const text = this.query.get(name);
    const integer = text ? parseInt32(text) : fallback;
    if (integer === undefined) throw new RegistryError("routeNotFound", `The parameter "${name}" must be an integer`);
    return integer;
  }
}

/** Removes the qualifier of the default context from a subject or a prefix, and rejects other contexts. */
export function unqualify(name: string): string {
  const subject = name.replace(/^:[.*]:/, "");
  if (!subject.startsWith(":.")) return subject;
  throw new RegistryError("invalidSubject", `Invalid subject '${name}': only the default context is supported`);
}

export function readSubject(name: string): string {
  const subject = unqualify(name);
  if (subject !== "" && !/\p{Cc}/u.test(subject)) return subject;
  throw new RegistryError("invalidSubject", "Invalid subject: the name is empty or has a control character");
}

/** Checks the name of a subject before it is stored. One that is already in use is valid. */
export function requireValidSubject(state: RegistryState, subject: string | null): void {
  if (subject === null || state.hasVersions(subject, true)) return;
  if (subject.length <= MAX_SUBJECT_LENGTH && subject !== "__GLOBAL" && subject !== "__EMPTY") return;
  throw new RegistryError(
    "invalidSubject",
    `Invalid subject: a subject has at most ${MAX_SUBJECT_LENGTH} characters, and is not __GLOBAL or __EMPTY`,
  );
}
