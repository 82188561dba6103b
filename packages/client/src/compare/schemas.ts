/** Compares two schema registries through their REST APIs. */
import { hash } from "node:crypto";
import { ClientError } from "../client-error.ts";
import { type Both, type PartReport, readBoth } from "./comparison.ts";
import { forEachConcurrently } from "./concurrently.ts";

type Deleted = { readonly deleted?: boolean };

interface SchemaVersion {
  readonly id: number;
  readonly schemaType: string;
  readonly schema: string;
  readonly references: readonly object[];
  readonly metadata?: unknown;
  readonly ruleSet?: unknown;
}

/** The reads of a registry that a comparison needs. `RegistryClient` of `@chronik/schema-registry` has them. */
export interface SchemaSource {
  subjects(options?: Deleted): Promise<readonly string[]>;
  versions(subject: string, options?: Deleted): Promise<readonly number[]>;
  /** Returns a version even if it is soft-deleted, or if its subject has become an alias. */
  referenced(version: { readonly subject: string; readonly version: number }): Promise<SchemaVersion>;
  /** Returns the level of a subject, or of the registry for null. Null if there is none. */
  compatibility(subject: string | null): Promise<string | null>;
}

export async function compareRegistries(sources: Both<SchemaSource>, report: PartReport): Promise<void> {
  const levels = await readRegistries(sources, (source) => source.compatibility(null));
  if (levels.first !== levels.other) {
    report.addDifference("default compatibility", `${levels.first} in the first cluster, ${levels.other} in the other`);
  }
  report.compareValues(await readRegistries(sources, readSubjects));
}

/** Like `readBoth`, for a source that can fail with any error. */
export function readRegistries<Source, Result>(
  sources: Both<Source>,
  read: (source: Source) => Promise<Result>,
): Promise<Both<Result>> {
  return readBoth(sources, (source) =>
    read(source).catch((cause: Error) => {
      throw new ClientError("REFUSED", `cannot read the schema registry: ${cause.message}`, { cause });
    }),
  );
}

/** Includes soft-deleted versions, because records can still refer to them. */
async function readSubjects(source: SchemaSource): Promise<Map<string, string>> {
  const values = new Map<string, string>();
  const liveSubjects = new Set(await source.subjects());
  await forEachConcurrently(await source.subjects({ deleted: true }), async (subject) => {
    const level = await source.compatibility(subject);
    if (level !== null) values.set(`compatibility of subject ${subject}`, level);
    const live = new Set(liveSubjects.has(subject) ? await source.versions(subject) : []);
    for (const version of await source.versions(subject, { deleted: true })) {
      const schema = await source.referenced({ subject, version });
      const state = live.has(version) ? "" : "deleted ";
      const description = `${state}${schema.schemaType} schema with id ${schema.id} and digest ${digestOf(schema)}`;
      values.set(`subject ${subject} version ${version}`, description);
    }
  });
  return values;
}

function digestOf({ schemaType, schema, references, metadata = null, ruleSet = null }: SchemaVersion): string {
  // Removes the white space between the tokens of JSON. Parsing the text would round large default values.
  const text = schemaType === "PROTOBUF" ? schema : schema.replace(/("[^"\\]*(?:\\.[^"\\]*)*")|\s+/g, "$1");
  return hash("sha256", JSON.stringify([text, references, metadata, ruleSet], sortMembers)).slice(0, 16);
}

function sortMembers(_name: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
