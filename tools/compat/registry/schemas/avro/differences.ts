/** The differences from Confluent in Avro schemas that the reference lists. */

import { isDeepStrictEqual } from "node:util";
import { unlessInvalid } from "../../../../../packages/schema-registry/src/api/versions.ts";
import { parseTypes } from "../../../../../packages/schema-registry/src/formats/avro/parse.ts";
import { type AvroType, type Field, isNamed } from "../../../../../packages/schema-registry/src/formats/avro/types.ts";
import { integerOf, NON_FINITE } from "../../../../../packages/schema-registry/src/formats/avro/values.ts";
import {
  isArray,
  isObject,
  type Json,
  JsonNumber,
  parseJson,
} from "../../../../../packages/schema-registry/src/formats/json-text.ts";
import { guidOf, readSchema, type Schema } from "../../../../../packages/schema-registry/src/state/model.ts";
import { resolveReferences } from "../../../../../packages/schema-registry/src/state/references.ts";
import { adopt, type Difference } from "../../explanation.ts";
import { bodyOf, codeOf, isInvalid, LOOK_UP, type Observation, verdictOf } from "../../observation.ts";
import { foundVersion, parse } from "../../stored.ts";
import {
  comparedVersions,
  followsFromState,
  hasRequested,
  isImport,
  isNormalized,
  reasonsAt,
  requestedSchema,
  textToStore,
} from "../../submission.ts";

const INVALID_NAME = /Illegal (initial )?character|Empty name/;
const INVALID_VALUE = /Invalid default|dangling content|For input string|empty String/;

export const listedDifferences: readonly Difference[] = [
  {
    name: "Numbers in Avro schemas have the fewest digits",
    correct(seen) {
      const root = requestedType(seen);
      const theirs = bodyOf(seen.confluent);
      if (!root || !isNormalized(seen) || ![...typesIn(root).keys()].some(({ kind }) => kind === "float")) return false;
      const shortened = theirs.schema?.replace(/(?<="default":-?)\d\.\d{1,8}E\d+/g, shortestFloat);
      const guid = shortened && guidOf({ ...readSchema({ ...theirs }), schema: shortened });
      const ours = bodyOf(seen.chronik);
      return (
        shortened !== theirs.schema && shortened === ours.schema && guid === ours.guid && adopt(seen, "schema", "guid")
      );
    },
  },
  {
    name: "Normalizing an Avro schema keeps its meaning",
    explains(seen) {
      const root = requestedType(seen);
      if (root === undefined || !isNormalized(seen)) return false;
      const requested = requestedSchema(seen)!;
      // Confluent changes the defaults in the copy of a referenced type, which then conflicts with the original.
      const isConflict = requested.references.length > 0 && isRejected(seen, /Can't redefine/);
      if (!isConflict && !confluentCannotNormalize(root)) return false;
      const normalized = typeOf(seen, { ...requested, schema: textToStore(seen) ?? "" });
      return !!normalized && outlineOf(normalized) === outlineOf(root) && followsFromState(seen);
    },
  },
  {
    name: "An Avro schema finds its own stored text",
    explains(seen) {
      const root = requestedType(seen);
      const stored = foundVersion(seen);
      if (root === undefined || stored === undefined) return false;
      if (!isDeepStrictEqual(withoutOrder(stored.schema), withoutOrder(textToStore(seen) ?? ""))) return false;
      const named = [...typesIn(root).keys()].filter(isNamed);
      const isLossy =
        new Set(named.map(({ fullName }) => fullName)).size < named.length ||
        named.some(({ namespace, aliases }) => namespace !== "" && aliases.some((alias) => alias.namespace === ""));
      return isLossy && bodyOf(seen.confluent).version !== stored.version && followsFromState(seen);
    },
  },
  {
    name: "Confluent's rules for new Avro schemas apply only with `validateNewSchemas=true`",
    explains: (seen) =>
      seen.state.effectiveConfig(seen.subject).validateNewSchemas !== true &&
      (isRejected(seen, INVALID_NAME) || isRejected(seen, INVALID_VALUE)) &&
      isValid(seen, undefined) &&
      !isValid(seen, true) &&
      followsFromState(seen),
  },
  {
    name: "A check accepts a schema that its subject already has",
    explains(seen) {
      const { route, state, subject } = seen;
      const requested = requestedSchema(seen);
      if (!requested || !route.startsWith("POST /compatibility/") || !isInvalid(seen.confluent)) return false;
      const live = state.versions(subject!, false);
      return live.some((one) => hasRequested(seen, { ...one, metadata: requested.metadata })) && followsFromState(seen);
    },
  },
  {
    name: "Stored Avro schemas are not validated",
    explains(seen) {
      const { route, state, subject } = seen;
      if (![INVALID_NAME, INVALID_VALUE, /Undefined schema/].some((reason) => isRejected(seen, reason))) return false;
      const isLenient =
        route === LOOK_UP || isImport(seen) || state.effectiveConfig(subject).validateNewSchemas === false;
      const stored = state
        .allReferences(requestedSchema(seen)!)!
        .map((one) => state.version(one.subject, one.version)!);
      const hasInvalidPart = isValid(seen, true) && stored.some((one) => !parse(state, one, { validate: true }));
      const isExempt = (isLenient || !!foundVersion(seen) || codeOf(seen.chronik) === 42205) && !isValid(seen, true);
      return (isExempt || hasInvalidPart) && followsFromState(seen);
    },
  },
  {
    name: "Avro references with the same name all count",
    explains(seen) {
      if (!isRejected(seen, /Undefined schema/)) return false;
      const references = seen.state.allReferences(requestedSchema(seen)!)!;
      const isRepeated = references.some((a) => references.some((b) => a.name === b.name && a.subject !== b.subject));
      return isRepeated && followsFromState(seen);
    },
  },
  {
    name: "An Avro type can be used before its definition is complete",
    explains: (seen) =>
      isRejected(seen, /UnresolvedSchema|fields not set yet|Can't redefine/) &&
      usesIncompleteType(seen) &&
      followsFromState(seen),
  },
  {
    name: "An invalid Avro default does not make a field optional",
    explains(seen) {
      if (!requestedType(seen) || verdictOf(seen.confluent) !== true || verdictOf(seen.chronik) !== false) return false;
      const roots = [requestedSchema(seen)!, ...comparedVersions(seen)].flatMap((one) => typeOf(seen, one) ?? []);
      const invalid = roots.flatMap(fieldsIn).filter((field) => field.default !== undefined && !field.hasValidDefault);
      const isAboutInvalid = (reason: string): boolean =>
        reason.startsWith("READER_FIELD_MISSING_DEFAULT_VALUE") &&
        invalid.some(({ name }) => reason.includes(`.${name}`));
      const reasons = reasonsAt(seen) ?? [];
      return reasons.length > 0 && reasons.every(isAboutInvalid) && followsFromState(seen);
    },
  },
];

/** Whether Confluent rejects the Avro schema of the request for this reason, although it can be parsed. */
function isRejected(seen: Observation, reason: RegExp): boolean {
  const isFailure = seen.confluent.status === 500 && reason.test(JSON.stringify(seen.confluent.body));
  return (isFailure || isInvalid(seen.confluent, reason)) && requestedType(seen) !== undefined;
}

/** Parses a stored text, so that the order of properties and aliases does not count, as in any lookup. */
function withoutOrder(text: string): unknown {
  const sortAliases = (value: Json, name = ""): unknown => {
    if (name === "default") return value;
    if (isArray(value)) return name === "aliases" ? value.toSorted() : value.map((each) => sortAliases(each));
    return isObject(value) ? new Map([...value].map(([key, member]) => [key, sortAliases(member, key)])) : value;
  };
  try {
    return sortAliases(parseJson(text, Error).value);
  } catch {
    // An imported text need not be JSON.
    return text;
  }
}

function isValid(seen: Observation, validate: true | undefined): boolean {
  return parse(seen.state, requestedSchema(seen)!, { validate }) !== undefined;
}

function requestedType(seen: Observation): AvroType | undefined {
  const requested = requestedSchema(seen);
  return requested && typeOf(seen, requested);
}

function typeOf({ state }: Observation, schema: Schema): AvroType | undefined {
  if (schema.schemaType !== "AVRO") return undefined;
  return unlessInvalid(() => parseTypes(resolveReferences(state, schema, "", { isStored: true }).source).root);
}

/** Whether a record contains itself, or a name occurs in the text before its definition. */
function usesIncompleteType(seen: Observation): boolean {
  const { schema } = requestedSchema(seen)!;
  return [...typesIn(requestedType(seen)!).keys()].filter(isNamed).some((type) => {
    const fields = type.kind === "record" ? [...type.fields.values()] : [];
    const use = schema.search(new RegExp(`"([^"]*\\.)?${type.name.replace(/\W/g, ".")}"`));
    return fields.some((field) => typesIn(field.type).has(type)) || !/"name"\s*:\s*$/.test(schema.slice(0, use));
  });
}

/** Returns the shortest text of a `float` in Java's scientific notation. */
function shortestFloat(text: string): string {
  const value = Math.fround(Number(text));
  const candidates = Array.from({ length: 8 }, (_, index) => value.toExponential(index + 1));
  return candidates.find((one) => Math.fround(Number(one)) === value)?.replace("e+", "E") ?? text;
}

/** Returns the full names of the types, and which fields have a default. */
function outlineOf(root: AvroType): string {
  const names = [...typesIn(root).keys()].filter(isNamed).map(({ fullName }) => fullName);
  const fields = fieldsIn(root).map((field) => `${field.name} ${field.default !== undefined}`);
  return JSON.stringify([...new Set([...names, ...fields])].sort());
}

function fieldsIn(root: AvroType): Field[] {
  return [...typesIn(root).keys()].flatMap((type) => (type.kind === "record" ? [...type.fields.values()] : []));
}

/** Returns every type in a schema, each with the namespace in which it first occurs. */
function typesIn(type: AvroType, enclosing = "", found = new Map<AvroType, string>()): Map<AvroType, string> {
  if (found.has(type)) return found;
  found.set(type, enclosing);
  if (type.kind === "union") for (const branch of type.branches) typesIn(branch, enclosing, found);
  if ("element" in type) typesIn(type.element, enclosing, found);
  if (type.kind === "record") for (const field of type.fields.values()) typesIn(field.type, type.namespace, found);
  return found;
}

/** Whether Confluent's normalization fails, moves a type into a namespace, or drops or changes a default. */
function confluentCannotNormalize(root: AvroType): boolean {
  return [...typesIn(root)].some(([type, enclosing]) => {
    if (type.kind === "union") return type.branches.length === 0;
    if (isNamed(type) && type.namespace === "" && enclosing !== "") return true;
    const isHuge = (value: Json): boolean => value instanceof JsonNumber && /^-?\d{19,}$/.test(value.text);
    if ([...type.properties].some(([key, value]) => /["\\]/.test(key) || isHuge(value))) return true;
    if (type.kind !== "record") return false;
    return [...type.fields.values()].some(
      (field) => field.default !== undefined && !survives(field.type, field.default),
    );
  });
}

/** Confluent converts a default to the first branch of each union, and to 64-bit integers or ISO 8859-1. */
function survives(type: AvroType | undefined, value: Json): boolean {
  if (type === undefined) return false;
  if (type.kind === "union") return survives(type.branches[0], value);
  if (value === null || typeof value === "boolean") return true;
  if (isArray(value)) return type.kind === "array" && value.every((item) => survives(type.element, item));
  if (isObject(value)) {
    if (type.kind === "record") return [...value].every(([key, item]) => survives(type.fields.get(key)?.type, item));
    return type.kind !== "map" || [...value.values()].every((item) => survives(type.element, item));
  }
  if (typeof value === "string") {
    if (type.kind === "bytes" || type.kind === "fixed") return !/[\u0100-\uffff]/.test(value);
    return type.kind === "float" || type.kind === "double"
      ? NON_FINITE.has(value)
      : ["string", "enum"].includes(type.kind);
  }
  const isLong = integerOf(value, "long") !== undefined;
  if (type.kind === "int" || type.kind === "long") return isLong;
  if (type.kind !== "float" && type.kind !== "double") return false;
  const number = type.kind === "float" ? Math.fround(Number(value.text)) : Number(value.text);
  return Number.isFinite(number) && (isLong || /[.e]/i.test(value.text));
}
