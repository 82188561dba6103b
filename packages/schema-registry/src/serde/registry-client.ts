import type { SchemaType } from "../formats/format.ts";
import type { SchemaId } from "./framing.ts";
import { RegistryError, type RegistryRequest, type Transport } from "./transport.ts";

/** A schema's reference to a version of another subject. */
export interface SchemaReference {
  /** How the schema names it: an Avro type name, a Protobuf import path or a JSON Schema `$ref`. */
  readonly name: string;
  readonly subject: string;
  readonly version: number;
}

/** The text of a schema, with its type and references. */
export interface Schema {
  readonly schemaType: SchemaType;
  readonly schema: string;
  readonly references: readonly SchemaReference[];
}

/** Identifies one version of a subject. */
export interface SubjectVersion {
  readonly subject: string;
  readonly version: number;
}

/** A version of a subject, with its schema and the id of that schema. */
export interface RegisteredSchema extends Schema, SubjectVersion {
  readonly id: number;
}

/** A version number, or `"latest"` for the latest version that is not deleted. */
export type Version = number | "latest";

/** Includes soft-deleted subjects and versions. */
type Deleted = { readonly deleted?: boolean | undefined };
type Method = RegistryRequest["method"];
type Normalize = { readonly normalize?: boolean | undefined };

/** Confluent's codes for a subject without its own compatibility level or mode, or without any schema. */
const NOT_SET = [40401, 40408, 40409];

/**
 * A client for any registry with Confluent's REST API. All methods reject with a {@link RegistryError}. In the methods
 * for settings, the subject null stands for the whole registry.
 */
export class RegistryClient {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  /** Returns the subjects. With `deleted`, includes those that are soft-deleted. */
  subjects(options: Deleted = {}): Promise<string[]> {
    return this.#request("GET", pathOf(["subjects"], options), Array.isArray);
  }

  /** Returns a subject's version numbers. With `deleted`, includes those that are soft-deleted. */
  versions(subject: string, options: Deleted = {}): Promise<number[]> {
    return this.#request("GET", pathOf(["subjects", subject, "versions"], options), Array.isArray);
  }

  /** Returns one version of a subject. With `deleted`, it may be soft-deleted. */
  async version(subject: string, version: Version, options: Deleted = {}): Promise<RegisteredSchema> {
    const path = pathOf(["subjects", subject, "versions", version], options);
    return withDefaults(await this.#request("GET", path, has("schema")));
  }

  /**
   * Returns the version that a reference names, even if its subject has since become an alias of another one.
   *
   * @param onAlias Called in that case.
   */
  async referenced({ subject, version }: SubjectVersion, onAlias?: () => void): Promise<RegisteredSchema> {
    const direct = this.version(subject, version, { deleted: true });
    const found = await orNull(direct, [40401, 40402]);
    const isSubject = (name: string): boolean => withoutDefaultContext(name) === withoutDefaultContext(subject);
    if (found !== null && isSubject(found.subject ?? subject)) return found;
    // A listing does not follow aliases.
    const path = `/schemas?deleted=true&subjectPrefix=${encodeURIComponent(subject)}`;
    const listed = await orNull(this.#request<RegisteredSchema[]>("GET", path, Array.isArray), [404]);
    const own = listed?.find((each) => isSubject(each.subject) && each.version === version);
    if (own !== undefined) {
      onAlias?.();
      return withDefaults(own);
    }
    // Confluent searches other contexts for an unqualified subject.
    if (found === null || found.subject.replace(/^:\.[^:]+:/, "") === subject) return direct;
    const problem = `version ${version} of the referenced subject '${subject}' does not exist`;
    throw new RegistryError(`${problem}, and its alias does not apply to references`, {
      status: 404,
      errorCode: 40402,
    });
  }

  /**
   * Returns the schema with an id or a GUID.
   *
   * @param subject Selects the schema if the registry has given the id to several. It need not have the id.
   */
  async schema(schema: SchemaId, subject?: string): Promise<Schema> {
    const path = pathOf("id" in schema ? ["schemas", "ids", schema.id] : ["schemas", "guids", schema.guid]);
    const query = subject !== undefined && "id" in schema ? `?subject=${encodeURIComponent(subject)}` : "";
    try {
      return withDefaults(await this.#request("GET", path + query, has("schema")));
    } catch (error) {
      // Other registries can reject a subject that lacks the id, or that the client may not read.
      if (query && error instanceof RegistryError && (error.status === 403 || error.status === 404))
        return this.schema(schema);
      throw error;
    }
  }

  /** Returns the versions that have the schema with this id. */
  versionsOf(id: number): Promise<SubjectVersion[]> {
    return this.#request("GET", pathOf(["schemas", "ids", id, "versions"]), Array.isArray);
  }

  /** Returns the ids of the schemas that reference a version. */
  referencedBy(subject: string, version: Version): Promise<number[]> {
    return this.#request("GET", pathOf(["subjects", subject, "versions", version, "referencedby"]), Array.isArray);
  }

  /** Returns the version of the subject that has this schema, or null if there is none. */
  async lookup(subject: string, schema: Schema, options: Normalize = {}): Promise<RegisteredSchema | null> {
    const request = this.#request<RegisteredSchema>("POST", pathOf(["subjects", subject], options), has("id"), schema);
    const found = await orNull(request, [40401, 40403]);
    return found && withDefaults(found);
  }

  /** Adds the schema to the subject as a new version, unless the subject already has it. Returns the schema's id. */
  async register(subject: string, schema: Schema, options: Normalize = {}): Promise<number> {
    const path = pathOf(["subjects", subject, "versions"], options);
    return (await this.#request<{ id: number }>("POST", path, has("id"), schema)).id;
  }

  /** Checks a schema against one version, or by default against those that the compatibility level requires. */
  async check(
    subject: string,
    schema: Schema,
    { version, normalize }: Normalize & { readonly version?: Version | undefined } = {},
  ): Promise<{ compatible: boolean; messages: string[] }> {
    const segments = ["compatibility", "subjects", subject, "versions", ...(version === undefined ? [] : [version])];
    const path = pathOf(segments, { verbose: true, normalize });
    type Verdict = { is_compatible: boolean; messages?: string[] };
    const verdict = await this.#request<Verdict>("POST", path, has("is_compatible"), schema);
    return { compatible: verdict.is_compatible, messages: verdict.messages ?? [] };
  }

  /** Deletes one version, or all if it is null, and returns their numbers. A permanent deletion follows a soft one. */
  async delete(subject: string, version: number | null, options: { permanent?: boolean } = {}): Promise<number[]> {
    const path = pathOf(["subjects", subject, ...(version === null ? [] : ["versions", version])], options);
    return [await this.#request<number | number[]>("DELETE", path, () => true)].flat();
  }

  /** Returns the compatibility level, or null if the subject has none of its own. */
  async compatibility(subject: string | null): Promise<string | null> {
    const request = this.#request<{ compatibilityLevel?: string }>("GET", pathOf(["config", subject]), isObject);
    return (await orNull(request, NOT_SET))?.compatibilityLevel ?? null;
  }

  /** Returns the subject for which this one is an alias, or null. */
  async alias(subject: string): Promise<string | null> {
    const request = this.#request<{ alias?: string }>("GET", pathOf(["config", subject]), isObject);
    return (await orNull(request, NOT_SET))?.alias || null;
  }

  /** Sets the compatibility level. Null removes the configuration. */
  async setCompatibility(subject: string | null, compatibility: string | null): Promise<void> {
    await this.#set(pathOf(["config", subject]), compatibility === null ? null : { compatibility });
  }

  /** Removes the compatibility level, and keeps the other settings of the configuration. */
  async resetCompatibility(subject: string | null): Promise<void> {
    const path = pathOf(["config", subject]);
    const config = await orNull(this.#request<object>("GET", path, isObject), NOT_SET);
    const others = Object.keys(config ?? {}).filter((name) => name !== "compatibilityLevel");
    if (others.length > 0) {
      const kept = await this.#request<object>("PUT", path, isObject, { compatibility: null });
      // The policy in the first response may have been inherited.
      if (others.some((name) => name !== "compatibilityPolicy" || name in kept)) return;
    }
    await this.#set(path, null);
  }

  /** Returns the subject's own mode, or null if it has none. With `defaultToGlobal`, returns the mode that applies. */
  async mode(subject: string | null, options: { defaultToGlobal?: boolean } = {}): Promise<string | null> {
    const request = this.#request<{ mode: string }>("GET", pathOf(["mode", subject], options), has("mode"));
    return (await orNull(request, NOT_SET))?.mode ?? null;
  }

  /** Sets the mode. Null removes it. `force` allows IMPORT although schemas exist. */
  async setMode(subject: string | null, mode: string | null, options: { force?: boolean } = {}): Promise<void> {
    await this.#set(pathOf(["mode", subject], options), mode === null ? null : { mode });
  }

  #set(path: string, body: object | null): Promise<unknown> {
    if (body !== null) return this.#request("PUT", path, isObject, body);
    return orNull(
      this.#request("DELETE", path, () => true),
      NOT_SET,
    );
  }

  #request<T>(method: Method, path: string, isExpected: (body: unknown) => boolean, content?: object): Promise<T> {
    return requestJson(this.#transport, method, path, isExpected, content);
  }
}

/** Returns the body of a successful response. Rejects with a {@link RegistryError} otherwise. */
export async function requestJson<T>(
  transport: Transport,
  method: Method,
  path: string,
  isExpected: (body: unknown) => boolean,
  content?: object,
): Promise<T> {
  const { status, body } = await transport({ method, path, ...(content && { body: JSON.stringify(content) }) });
  const json = parseOrUndefined(body);
  if (status >= 200 && status < 300 && json !== undefined && isExpected(json)) return json as T;
  if (status >= 400 && isObject(json) && typeof json.message === "string") {
    const errorCode = typeof json.error_code === "number" ? json.error_code : undefined;
    throw new RegistryError(json.message, { status, errorCode });
  }
  const what = status >= 300 && status < 400 ? "a redirect, which is not followed" : "an unexpected response";
  throw new RegistryError(`${method} ${path} returned ${what} (HTTP ${status}); check the schema registry URL`, {
    status,
  });
}

function pathOf(
  segments: readonly (string | number | null)[],
  flags: Record<string, boolean | undefined> = {},
): string {
  // An empty subject would turn the request into one for the whole registry.
  if (segments.includes("")) throw new RegistryError("the subject name is empty");
  const path = segments.flatMap((segment) => (segment === null ? [] : `/${encodeURIComponent(segment)}`)).join("");
  const query = Object.keys(flags).flatMap((name) => (flags[name] ? `${name}=true` : []));
  return query.length === 0 ? path : `${path}?${query.join("&")}`;
}

function withoutDefaultContext(subject: string): string {
  return subject.replace(/^:\.:/, "");
}

/** Registries omit the type of an Avro schema and an empty list of references. */
function withDefaults<T extends Schema>(schema: T): T {
  return { ...schema, schemaType: schema.schemaType ?? "AVRO", references: schema.references ?? [] };
}

async function orNull<T>(request: Promise<T>, errorCodes: readonly number[]): Promise<T | null> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof RegistryError && errorCodes.includes(error.errorCode ?? 0)) return null;
    throw error;
  }
}

function parseOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isObject(body: unknown): body is Record<string, unknown> {
  return typeof body === "object" && body !== null;
}

function has(member: string): (body: unknown) => boolean {
  return (body) => isObject(body) && member in body;
}
