/**
 * Builds an error response for any API from its schema, for `failNext`, and finds the first error in a response, for
 * the request log. If a response has no top-level error code, the builder mirrors the arrays of the request and copies
 * the identifying fields, so that clients can match each error to a topic, partition or group.
 */
import { type AnyApi, errorInfo, type Fields } from "@chronik/kafka-protocol";

type Structure = Readonly<Record<string, unknown>>;
type FieldSpec = Fields[string];

/** Fields that identify an element. Each group lists the names that requests and responses use for the same field. */
const IDENTITIES: readonly (readonly string[])[] = [
  ["name", "topic", "topicName", "user"],
  ["topicId"],
  ["index", "partition", "partitionIndex", "partitionId"],
  ["groupId"],
  ["key"],
  ["transactionalId"],
  ["producerId"],
  ["resourceType"],
  ["resourceName"],
  ["entity"],
];
/** These APIs report errors per topic and partition, although they also have a top-level error code. */
const PER_ELEMENT_ERRORS = ["Fetch", "Metadata"];

/** Selects the request elements that the response mirrors, if they are not the first array of the request. */
const PARTS: Readonly<Record<string, (request: Structure) => readonly unknown[]>> = {
  AlterReplicaLogDirs: ({ dirs }) =>
    (dirs as readonly Structure[]).flatMap(({ topics }) => topics as readonly unknown[]),
  AlterUserScramCredentials: ({ deletions, upsertions }) => [
    ...(deletions as readonly unknown[]),
    ...(upsertions as readonly unknown[]),
  ],
  // A node has exactly one log directory.
  DescribeLogDirs: () => [{}],
};

/**
 * Builds the response to a request that failed entirely. Uses the top-level error code if there is one, and otherwise
 * sets the error on every requested element.
 *
 * @param request The decoded request body.
 */
export function errorResponse(api: AnyApi, version: number, request: unknown, errorCode: number): Structure {
  const parts = PARTS[api.name]?.(request as Structure);
  const isInParts = PER_ELEMENT_ERRORS.includes(api.name);
  return new ErrorResponseBuilder(version, errorCode).fill(api.response.fields, request, { parts, isInParts });
}

class ErrorResponseBuilder {
  readonly #version: number;
  readonly #errorCode: number;

  constructor(version: number, errorCode: number) {
    this.#version = version;
    this.#errorCode = errorCode;
  }

  /** @param requested The part of the request that this structure responds to. */
  fill(
    fields: Fields,
    requested: unknown,
    how: { parts?: readonly unknown[] | undefined; isInParts?: boolean } = {},
  ): Structure {
    const response: Record<string, unknown> = {};
    const present = this.#present(fields);
    const ownCode = how.isInParts ? undefined : present.find(([name]) => isErrorCode(name))?.[0];
    for (const [name, field] of present) {
      if (name === ownCode) response[name] = this.#errorCode;
      else if (name === "errorMessage" && ownCode !== undefined)
        response[name] = errorInfo(this.#errorCode)?.message ?? null;
      else if (ownCode === undefined && this.#holdsErrors(field)) {
        const parts = how.parts ?? partsOf(requested);
        response[name] = parts.map((part) => this.fill(field.element!.fields!, part));
      } else Object.assign(response, identity(name, field, requested));
    }
    return response;
  }

  #present(fields: Fields): [string, FieldSpec][] {
    const version = this.#version;
    return Object.entries(fields).filter(([, { versions }]) => version >= versions.min && version <= versions.max);
  }

  #holdsErrors({ element }: FieldSpec): boolean {
    const fields = element?.fields;
    if (!fields) return false;
    return this.#present(fields).some(([name, field]) => isErrorCode(name) || this.#holdsErrors(field));
  }
}

/** Returns the first non-empty array of a request element. Arrays that the version lacks are empty. */
function partsOf(requested: unknown): readonly unknown[] {
  const lists = Object.values(requested as Structure).filter((value) => Array.isArray(value));
  return lists.find(({ length }) => length > 0) ?? [];
}

/** A request element may be a bare identifier, such as a group name or a partition number. */
function identity(name: string, { kind }: FieldSpec, requested: unknown): Structure {
  const names = IDENTITIES.find((each) => each.includes(name));
  if (names === undefined) return {};
  if (typeof requested !== "object")
    return (typeof requested === "string") === (kind === "string") ? { [name]: requested } : {};
  const known = names.find((each) => requested !== null && each in requested);
  return known === undefined ? {} : { [name]: (requested as Structure)[known] };
}

function isErrorCode(name: string): boolean {
  return name === "errorCode" || name === "partitionErrorCode" || name === "acknowledgeErrorCode";
}

/** The locations of error codes in a structure: true marks an error code, and an object a nested structure. */
interface ErrorPaths {
  readonly [name: string]: ErrorPaths | true;
}

const pathsOf = new WeakMap<AnyApi, ErrorPaths>();

/**
 * Returns the first error code in a response, or 0. Visits only fields of the API's schema, because the broker's
 * response object may hold more, such as a whole partition.
 */
export function errorIn(api: AnyApi, response: unknown): number {
  const paths = pathsOf.getOrInsertComputed(api, () => findErrors(api.response.fields));
  return errorAt(response, paths);
}

function findErrors(fields: Fields): ErrorPaths {
  const paths: Record<string, ErrorPaths | true> = {};
  for (const [name, field] of Object.entries(fields)) {
    if (isErrorCode(name)) paths[name] = true;
    const inner = findErrors(field.fields ?? field.element?.fields ?? {});
    if (Object.keys(inner).length > 0) paths[name] = inner;
  }
  return paths;
}

function errorAt(part: unknown, paths: ErrorPaths): number {
  if (typeof part !== "object" || part === null) return 0;
  if (Array.isArray(part)) {
    for (const element of part) {
      const error = errorAt(element, paths);
      if (error !== 0) return error;
    }
    return 0;
  }
  for (const name in paths) {
    const inner = paths[name]!;
    const value = (part as Structure)[name];
    const error = inner === true ? Number(value ?? 0) : errorAt(value, inner);
    if (error !== 0) return error;
  }
  return 0;
}
