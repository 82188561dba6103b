/** The differences from Confluent in Avro schemas that the reference lists. */
import { parseTypes } from "../../../../../packages/schema-registry/src/formats/avro/parse.ts";
import { type AvroType, isNamed } from "../../../../../packages/schema-registry/src/formats/avro/types.ts";
import { integerOf, NON_FINITE } from "../../../../../packages/schema-registry/src/formats/avro/values.ts";
import { InvalidSchemaError } from "../../../../../packages/schema-registry/src/formats/format.ts";
import {
  isArray,
  isObject,
  type Json,
  JsonNumber,
} from "../../../../../packages/schema-registry/src/formats/json-text.ts";
import type { Reference } from "../../../../../packages/schema-registry/src/state/model.ts";
import { resolveReferences } from "../../../../../packages/schema-registry/src/state/references.ts";
import type { Difference } from "../../differences.ts";
import type { Observation } from "../../observation.ts";
import type { Response } from "../family.ts";

const INVALID_IF_NEW =
  /Illegal (initial )?character|Empty name|dangling content|For input string|empty String|Undefined schema/;

export const listedDifferences: readonly Difference[] = [
  {
    name: "Normalizing an Avro schema keeps its meaning",
    explains(observation) {
      const { path, state, subject } = observation;
      if (!/normalize=true/i.test(path) && state.effectiveConfig(subject).normalize !== true) return false;
      const root = requestedType(observation);
      if (root === undefined) return false;
      // Confluent changes the defaults in the copy of a referenced type, which then conflicts with the original.
      return confluentCannotNormalize(root) || onlyConfluentRejects(observation, /Can't redefine/);
    },
  },
  {
    name: "An Avro schema finds its own stored text",
    explains(observation) {
      const { chronik, confluent, versions } = observation;
      const [ours, theirs] = [chronik, confluent].map(({ body }) => body as { id?: number; schema?: string });
      const root = requestedType(observation);
      if (root === undefined || !versions.includes(ours!.schema!) || ours!.id === theirs!.id) return false;
      const named = [...typesIn(root).keys()].filter(isNamed);
      return (
        new Set(named.map(({ fullName }) => fullName)).size < named.length ||
        named.some(({ namespace, aliases }) => namespace !== "" && aliases.some((alias) => alias.namespace === ""))
      );
    },
  },
  {
    name: "Numbers in Avro schemas have the fewest digits",
    explains: ({ chronik, confluent }) => {
      const rounded = ({ body }: Response): string | undefined =>
        (body as { schema?: string }).schema?.replace(/\d\.\d+E\d+/g, (text) => String(Math.fround(Number(text))));
      const [ours, theirs] = [chronik, confluent].map(({ body }) => (body as { schema?: string }).schema);
      return ours !== theirs && rounded(chronik) === rounded(confluent);
    },
  },
  {
    name: "Stored Avro schemas are not validated",
    explains(observation) {
      const { body, chronik, state, subject } = observation;
      if (!onlyConfluentRejects(observation, INVALID_IF_NEW)) return false;
      // Outside of an import, such a schema may only be found, or be referenced.
      const { id } = chronik.body as { id?: number };
      const isNew =
        chronik.status === 200 &&
        (id === undefined || !observation.snapshots.at(-1)?.some((version) => version.id === id));
      const hasReferences = Array.isArray(body?.references) && body.references.length > 0;
      return !isNew || hasReferences || state.effectiveMode(subject) === "IMPORT";
    },
  },
  {
    name: "An Avro type can be used before its definition is complete",
    explains: (observation) => onlyConfluentRejects(observation, /UnresolvedSchema|fields not set yet|Can't redefine/),
  },
  {
    name: "An invalid Avro default does not make a field optional",
    explains: (observation) => {
      const { chronik, confluent, state, subject } = observation;
      const isCompatible = (response: Response): boolean =>
        response.status === 200 && (response.body as { is_compatible?: boolean }).is_compatible !== false;
      if (!isCompatible(confluent) || isCompatible(chronik) || ![200, 409].includes(chronik.status)) return false;
      const stored = state.versions(subject ?? "", true).map((version) => typeOf(state, version));
      return [requestedType(observation), ...stored].some((root) => root !== undefined && hasInvalidDefault(root));
    },
  },
];

function onlyConfluentRejects(observation: Observation, reason: RegExp): boolean {
  return reason.test(JSON.stringify(observation.confluent.body)) && requestedType(observation) !== undefined;
}

function requestedType({ body, state }: Observation): AvroType | undefined {
  if (typeof body?.schema !== "string" || (body.schemaType ?? "AVRO") !== "AVRO") return undefined;
  const references = (Array.isArray(body.references) ? (body.references as Reference[]) : []).map((reference) => {
    const latest = state.versions(reference.subject, false).at(-1);
    return reference.version === -1 && latest ? { ...reference, version: latest.version } : reference;
  });
  return typeOf(state, { schema: body.schema, references });
}

function typeOf(
  state: Observation["state"],
  { schema, references }: { schema: string; references: readonly Reference[] },
): AvroType | undefined {
  try {
    return parseTypes(
      resolveReferences(
        state,
        { schemaType: "AVRO", schema, references, metadata: undefined, ruleSet: undefined },
        "",
        true,
      ).source,
    ).root;
  } catch (error) {
    if (error instanceof InvalidSchemaError) return undefined;
    throw error;
  }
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

function hasInvalidDefault(root: AvroType): boolean {
  const fields = [...typesIn(root).keys()].flatMap((type) => (type.kind === "record" ? [...type.fields.values()] : []));
  return fields.some((field) => field.default !== undefined && !field.hasValidDefault);
}

/** Whether Confluent's normalization fails, moves a type into a namespace, or drops or changes a default. */
export function confluentCannotNormalize(root: AvroType): boolean {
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
