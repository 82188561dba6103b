import type { MapChange } from "../../metadata/index.ts";
import {
  type Acl,
  ALL_OPERATIONS,
  ANY_PRINCIPAL,
  ANY_RESOURCE,
  OPERATION,
  PATTERN,
  PERMISSION,
  readAcl,
  SUBJECT_PREFIX,
  writeAcl,
} from "./acls.ts";
import { type Host, hostTest } from "./hosts.ts";

interface Entry {
  readonly acl: Acl;
  readonly isFrom: (host: Host) => boolean;
}

/** The entries for one name or prefix, by principal. */
type Pattern = Map<string, Entry[]>;

/** The entries for one resource type. */
interface Patterns {
  readonly literal: Map<string, Pattern>;
  readonly prefixed: Map<string, Pattern>;
  /** The prefix lengths, ascending. */
  lengths: readonly number[];
}

export interface AclQuery {
  readonly principal: string;
  readonly host: Host;
  readonly operation: number;
  readonly resourceType: number;
}

/** The result of an ACL lookup. */
export type Finding =
  /** The deciding entry. */
  | { readonly acl: Acl }
  /** No entry matches the client and operation. `isFree` is true if the resource has no entries at all. */
  | { readonly acl: null; readonly isFree: boolean };

/** Operations that imply a describe operation. This applies to allow entries only. */
const IMPLIED_BY: ReadonlyMap<number, readonly number[]> = new Map([
  [OPERATION.describe, [OPERATION.read, OPERATION.write, OPERATION.delete, OPERATION.alter]],
  [OPERATION.describeConfigs, [OPERATION.alterConfigs]],
]);

/** Indexes a cluster's ACLs, so that a lookup examines only the entries for its resource and principal. */
export class AclIndex {
  readonly #types = new Map<number, Patterns>();

  /** Takes time proportional to the number of changes. */
  update(changes: readonly MapChange<string>[]): void {
    for (const { before, after } of changes) {
      if (before !== undefined) this.#remove(readAcl(before));
      if (after !== undefined) this.#add(readAcl(after));
    }
  }

  /** As in Kafka's StandardAuthorizer, a deny overrides an allow, however general it is. */
  find(query: AclQuery, name: string): Finding {
    const patterns = this.#types.get(query.resourceType);
    let allows: Acl | null = null;
    let isFree = true;
    if (patterns !== undefined) {
      for (const pattern of patternsFor(patterns, name)) {
        isFree = false;
        const acl = findIn(pattern, query);
        if (acl?.permissionType === PERMISSION.deny) return { acl };
        allows = acl ?? allows;
      }
    }
    return allows === null ? { acl: null, isFree } : { acl: allows };
  }

  /**
   * Whether the operation is allowed on at least one possible resource of this type. As in Kafka, implied operations do
   * not apply.
   */
  findAny(query: AclQuery): boolean {
    const { literal, prefixed } = this.#types.get(query.resourceType) ?? NO_PATTERNS;
    const permissionOn = (pattern: Pattern | undefined) =>
      pattern === undefined ? undefined : findIn(pattern, query, { exactly: true })?.permissionType;
    const everything = permissionOn(literal.get(ANY_RESOURCE));
    if (everything !== undefined) return everything === PERMISSION.allow;
    const isDenied = (name: string) => {
      for (let length = 1; length <= name.length; length++) {
        if (permissionOn(prefixed.get(name.slice(0, length))) === PERMISSION.deny) return true;
      }
      return false;
    };
    for (const patterns of [literal, prefixed]) {
      for (const [name, pattern] of patterns) {
        if (name.startsWith(SUBJECT_PREFIX)) continue;
        if (permissionOn(pattern) === PERMISSION.allow && !isDenied(name)) return true;
      }
    }
    return false;
  }

  #add(acl: Acl): void {
    const patterns = this.#types.getOrInsertComputed(acl.resourceType, () => ({
      literal: new Map(),
      prefixed: new Map(),
      lengths: [],
    }));
    const byName = namesOf(patterns, acl);
    const pattern: Pattern = byName.getOrInsertComputed(acl.resourceName, () => new Map());
    const entries = pattern.getOrInsert(acl.principal, []);
    entries.push({ acl, isFrom: hostTest(acl.host) });
    if (acl.patternType === PATTERN.prefixed) patterns.lengths = lengthsOf(patterns, acl.resourceName.length);
  }

  #remove(acl: Acl): void {
    const patterns = this.#types.get(acl.resourceType)!;
    const byName = namesOf(patterns, acl);
    const pattern = byName.get(acl.resourceName)!;
    const removed = writeAcl(acl);
    const left = pattern.get(acl.principal)!.filter((entry) => writeAcl(entry.acl) !== removed);
    if (left.length > 0) pattern.set(acl.principal, left);
    else pattern.delete(acl.principal);
    // A resource without entries must count as unprotected again.
    if (pattern.size === 0) byName.delete(acl.resourceName);
  }
}

const NO_PATTERNS: Patterns = { literal: new Map(), prefixed: new Map(), lengths: [] };

function namesOf(patterns: Patterns, { patternType }: Acl): Map<string, Pattern> {
  return patternType === PATTERN.prefixed ? patterns.prefixed : patterns.literal;
}

/** Lengths are never removed: a stale one costs only an extra lookup. */
function lengthsOf({ lengths }: Patterns, length: number): readonly number[] {
  return lengths.includes(length) ? lengths : [...lengths, length].sort((a, b) => a - b);
}

function* patternsFor({ literal, prefixed, lengths }: Patterns, name: string): Generator<Pattern> {
  const own = literal.get(name);
  if (own !== undefined) yield own;
  const everything = name === ANY_RESOURCE ? undefined : literal.get(ANY_RESOURCE);
  if (everything !== undefined) yield everything;
  for (const length of lengths) {
    if (length > name.length) return;
    const pattern = prefixed.get(name.slice(0, length));
    if (pattern !== undefined) yield pattern;
  }
}

/** Returns the deciding entry among those of one pattern. */
function findIn(pattern: Pattern, query: AclQuery, { exactly = false } = {}): Acl | null {
  let allows: Acl | null = null;
  for (const principal of [query.principal, ANY_PRINCIPAL]) {
    for (const { acl, isFrom } of pattern.get(principal) ?? []) {
      if (!concerns(acl, query.operation, exactly) || !isFrom(query.host)) continue;
      if (acl.permissionType === PERMISSION.deny) return acl;
      allows ??= acl;
    }
  }
  return allows;
}

function concerns({ operation, permissionType }: Acl, requested: number, exactly: boolean): boolean {
  if (operation === requested || operation === ALL_OPERATIONS) return true;
  return !exactly && permissionType === PERMISSION.allow && IMPLIED_BY.get(requested)?.includes(operation) === true;
}
