/**
 * The metadata and rule sets of data contracts. What this file returns is canonical: members have a fixed order, sets
 * are sorted, and empty members are absent. So two values are equal exactly if their JSON texts are.
 */
import { parseInt32, readArray, readBoolean, readObject, readString, withoutUndefined } from "./fields.ts";

/** The property in which the registry keeps a version's number, if the client asks for that. */
const VERSION_PROPERTY = "confluent:version";
const PHASES = ["migrationRules", "domainRules", "encodingRules"] as const;

type Dictionary<T> = Readonly<Record<string, T>>;

/** Metadata without members differs from no metadata: only the latter is inherited from the previous version. */
export interface Metadata {
  readonly tags?: Dictionary<readonly string[]>;
  readonly properties?: Dictionary<string>;
  readonly sensitive?: readonly string[];
}

export interface Rule {
  readonly name?: string;
  readonly doc?: string;
  readonly kind?: string;
  readonly mode?: string;
  readonly type?: string;
  readonly tags?: readonly string[];
  readonly params?: Dictionary<string>;
  readonly expr?: string;
  readonly onSuccess?: string;
  readonly onFailure?: string;
  readonly disabled?: boolean;
}

export type RuleSet = { readonly [Phase in (typeof PHASES)[number]]?: readonly Rule[] } & {
  readonly enableAt?: string;
};

export function readMetadata(value: unknown, name = "metadata"): Metadata | undefined {
  const fields = readObject(value, name);
  if (fields === undefined) return undefined;
  return withoutUndefined({
    tags: readDictionary(fields.tags, "tags", (tags, name) => readSet(tags, name) ?? []),
    properties: readDictionary(fields.properties, "properties", readString),
    sensitive: readSet(fields.sensitive, "sensitive"),
  });
}

export function readRuleSet(value: unknown, name = "ruleSet"): RuleSet | undefined {
  const fields = readObject(value, name);
  if (fields === undefined) return undefined;
  const phases = PHASES.map((phase) => [phase, readArray(fields[phase], phase).map(readRule)] as const);
  return {
    ...Object.fromEntries(phases.filter(([, rules]) => rules.length > 0)),
    ...withoutUndefined({ enableAt: readString(fields.enableAt, "enableAt") || undefined }),
  };
}

function readRule(value: unknown): Rule {
  const fields = readObject(value, "rule") ?? {};
  const text = (name: string): string | undefined => readString(fields[name], name) || undefined;
  return withoutUndefined({
    name: text("name"),
    doc: text("doc"),
    kind: text("kind") ?? "TRANSFORM",
    mode: text("mode") ?? "WRITEREAD",
    type: text("type"),
    tags: readSet(fields.tags, "tags"),
    params: readDictionary(fields.params, "params", readString),
    expr: text("expr"),
    onSuccess: text("onSuccess"),
    onFailure: text("onFailure"),
    disabled: readBoolean(fields.disabled, "disabled") ?? false,
  });
}

function readSet(value: unknown, name: string): string[] | undefined {
  const elements = new Set(readArray(value, name).flatMap((element) => readString(element, name) ?? []));
  return elements.size === 0 ? undefined : [...elements].sort();
}

function readDictionary<T>(
  value: unknown,
  name: string,
  readMember: (member: unknown, name: string) => T | undefined,
): Dictionary<T> | undefined {
  const entries = sortedEntries(readObject(value, name))
    .map(([key, member]) => [key, readMember(member, `${name}.*`)] as const)
    .filter(([, member]) => member !== undefined);
  return entries.length === 0 ? undefined : (Object.fromEntries(entries) as Dictionary<T>);
}

function sortedEntries<T>(dictionary: Dictionary<T> = {}): [string, T][] {
  return Object.entries(dictionary).sort(([a], [b]) => (a < b ? -1 : 1));
}

/** A later layer replaces the properties, and the tags of the paths, that it has itself. */
export function mergeMetadata(...layers: (Metadata | undefined)[]): Metadata | undefined {
  return layers.reduce((lower, upper) => {
    if (!lower || !upper) return lower ?? upper;
    return readMetadata({
      tags: { ...lower.tags, ...upper.tags },
      properties: { ...lower.properties, ...upper.properties },
      sensitive: [...(lower.sensitive ?? []), ...(upper.sensitive ?? [])],
    });
  });
}

/** The rules of a later layer follow the earlier ones, and replace those that have the same name. */
export function mergeRuleSets(...layers: (RuleSet | undefined)[]): RuleSet | undefined {
  return layers.reduce((lower, upper) => {
    if (!lower || !upper) return lower ?? upper;
    const phases = PHASES.map((phase) => {
      const added = upper[phase] ?? [];
      const names = new Set(added.map(({ name }) => name));
      return [phase, [...(lower[phase] ?? []).filter(({ name }) => !names.has(name)), ...added]];
    });
    return readRuleSet({ ...Object.fromEntries(phases), enableAt: upper.enableAt ?? lower.enableAt });
  });
}

export function rulesOf(ruleSet: RuleSet | undefined): Rule[] {
  return PHASES.flatMap((phase) => ruleSet?.[phase] ?? []);
}

export function propertyOf(metadata: Metadata | undefined, name: string): string | undefined {
  const properties = metadata?.properties;
  return properties && Object.hasOwn(properties, name) ? properties[name] : undefined;
}

export function hasVersionProperty(metadata: Metadata | undefined): boolean {
  return propertyOf(metadata, VERSION_PROPERTY) !== undefined;
}

/** Returns the value of `confluent:version`, if it is a number. */
export function versionPropertyOf(metadata: Metadata | undefined): number | undefined {
  return parseInt32(propertyOf(metadata, VERSION_PROPERTY) ?? "");
}

/** Sets `confluent:version`, or removes it if `version` is null. */
export function withVersionProperty(metadata: Metadata | undefined, version: number | null): Metadata {
  return readMetadata({ ...metadata, properties: { ...metadata?.properties, [VERSION_PROPERTY]: version } })!;
}

/** Returns the text that metadata and rules contribute to a GUID. */
export function guidInputOf(metadata: Metadata | undefined, ruleSet: RuleSet | undefined): string {
  const ofRule = (rule: Rule): unknown[] => [
    [rule.name, rule.doc, rule.kind, rule.mode, rule.type, rule.tags, sortedEntries(rule.params)],
    [rule.expr, rule.onSuccess, rule.onFailure, rule.disabled ? "\u0001" : ""],
  ];
  const parts = [
    metadata && ["\u0001", sortedEntries(metadata.tags), sortedEntries(metadata.properties), metadata.sensitive],
    ruleSet && ["\u0001", rulesOf(ruleSet).map(ofRule), ruleSet.enableAt],
  ];
  return parts.flat(8).join("");
}
