import { counted, UsageError } from "@chronik/common";
import type { RegisteredSchema, RegistryClient, Schema, Version } from "@chronik/schema-registry/serde";
import type { ConfirmFlags } from "../confirm.ts";
import type { RegistryFlags } from "../connection-options.ts";
import { DRY_RUN, previewAndApply } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type JsonFlag, type Output, printOutcome } from "../output.ts";
import { type Columns, printTable } from "../table.ts";
import { withRegistry } from "./open-registry.ts";
import { requireModeAllows } from "./require-mode.ts";
import { type FileFlags, readSchema } from "./schema-file.ts";

export interface SchemaFlags extends RegistryFlags, JsonFlag, ConfirmFlags {
  readonly deleted?: true;
  readonly id?: number;
  readonly permanent?: true;
}

export interface InputFlags extends SchemaFlags, FileFlags {
  readonly normalize?: true;
  readonly against?: Version;
}

interface VersionRow extends Pick<RegisteredSchema, "subject" | "version" | "id" | "schemaType"> {
  readonly deleted: boolean;
}

const COLUMNS: Columns<Omit<VersionRow, "deleted">> = {
  SUBJECT: ({ subject }) => subject,
  VERSION: ({ version }) => version,
  ID: ({ id }) => id,
  TYPE: ({ schemaType }) => schemaType,
};
const COLUMNS_WITH_STATE: Columns<VersionRow> = { ...COLUMNS, STATE: ({ deleted }) => (deleted ? "deleted" : "live") };

const CONCURRENT_REQUESTS = 8;
const SUBJECT_NOT_FOUND = 40401;

/** `chronik schemas list`. */
export function listSchemas(names: readonly string[], flags: SchemaFlags, output: Output): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    const { deleted = false } = flags;
    const subjects = names.length > 0 ? names : (await client.subjects({ deleted })).sort();
    const rows = await mapInGroups(subjects, async (subject) => {
      if (names.length > 0) return readVersions(client, subject, { deleted });
      // Another client may delete a subject while the list is read.
      if (deleted) return readVersions(client, subject, { deleted, only: "latest" }).catch(noneIfMissing);
      return client.version(subject, "latest").then((latest) => [rowOf(latest, false)], noneIfMissing);
    });
    printTable(output, flags, rows.flat(), deleted ? COLUMNS_WITH_STATE : COLUMNS);
    return 0;
  });
}

/** `chronik schemas show`. Standard output has only the schema, so that it can be saved as a file. */
export function showSchema(
  subject: string | undefined,
  version: Version | undefined,
  flags: SchemaFlags,
  output: Output,
): Promise<number> {
  const { id, deleted } = flags;
  if ((subject === undefined) === (id === undefined)) throw new UsageError("specify either a subject or --id");
  return withRegistry(flags, async ({ client, serde }) => {
    const found: Schema & Partial<RegisteredSchema> =
      id === undefined
        ? await client.version(subject!, version ?? "latest", { deleted })
        : { ...(await client.schema({ id })), id };
    const { schemaType, references, schema } = found;
    const json = { subject, version: found.version, id: found.id, schemaType, references, schema };
    if (!flags.json && process.stderr.isTTY) {
      note(`${schemaType} schema with id ${found.id}${subject ? `, version ${found.version} of ${subject}` : ""}`);
      for (const each of references) note(`references ${each.name}=${each.subject}:${each.version}`);
    }
    printOutcome(output, flags, serde.prettySchema(found).split("\n"), json);
    return 0;
  });
}

/** `chronik schemas register`. */
export function registerSchema(subject: string, file: string, flags: InputFlags, output: Output): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    const schema = await readSchema(file, flags, client);
    const options = { normalize: flags.normalize };
    const print = (result: string, verb: string, { version, id }: { version?: number | undefined; id: number }) => {
      const text = `${verb} ${version === undefined ? "in" : `version ${version} of`} ${subject}, with id ${id}`;
      printOutcome(output, flags, text, { subject, version, id, schemaType: schema.schemaType, result });
      return 0;
    };
    const existing = await client.lookup(subject, schema, options);
    if (existing !== null) return print("exists", "already registered as", existing);
    if (flags.dryRun) {
      await requireModeAllows(client, subject, "registration");
      const verdict = await client.check(subject, schema, options);
      if (!verdict.compatible) return printVerdict(subject, verdict, flags, output);
      const json = { subject, schemaType: schema.schemaType, result: "wouldRegister" };
      printOutcome(output, flags, [`would register a new version of ${subject}`, DRY_RUN], json);
      return 0;
    }
    const id = await client.register(subject, schema, options);
    // Not every registry returns the version with the id.
    return print("registered", "registered", (await client.lookup(subject, schema, options)) ?? { id });
  });
}

/** `chronik schemas check`. */
export function checkSchema(subject: string, file: string, flags: InputFlags, output: Output): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    const schema = await readSchema(file, flags, client);
    const verdict = await client.check(subject, schema, { version: flags.against, normalize: flags.normalize });
    // A misspelled subject would otherwise pass unnoticed.
    if ((await client.versions(subject).catch(noneIfMissing)).length === 0) {
      note(`subject ${subject} has no versions yet, so there was nothing to compare with`);
    }
    return printVerdict(subject, verdict, flags, output);
  });
}

/** `chronik schemas delete`. */
export function deleteSchemas(
  subject: string,
  version: Version | undefined,
  flags: SchemaFlags,
  output: Output,
): Promise<number> {
  return withRegistry(flags, async ({ client }) => {
    const { permanent = false } = flags;
    const items = await readVersions(client, subject, { deleted: permanent, only: version });
    if (flags.dryRun) await requireModeAllows(client, subject, "deletion");
    const number = version === undefined ? null : items[0]!.version;
    const what =
      number === null ? `${subject} with ${counted(items.length, "version")}` : `version ${number} of ${subject}`;
    const apply = async () => {
      if (items.some(({ deleted }) => !deleted)) await client.delete(subject, number);
      if (permanent) await client.delete(subject, number, { permanent });
    };
    return previewAndApply(
      {
        verb: "Delete",
        what: permanent ? `${what} permanently` : what,
        items: items.map(({ deleted: _, ...item }) => ({ ...item, permanent })),
        columns: COLUMNS,
        apply,
      },
      flags,
      output,
    );
  });
}

function printVerdict(
  subject: string,
  { compatible, messages }: { readonly compatible: boolean; readonly messages: readonly string[] },
  flags: JsonFlag,
  output: Output,
): number {
  const lines = [
    `${compatible ? "compatible" : "not compatible"} with ${subject}`,
    ...messages.map((each) => `  ${each}`),
  ];
  printOutcome(output, flags, lines, { subject, compatible, messages });
  return compatible ? 0 : 1;
}

/** Returns all versions of a subject, or only one. The latest is a soft-deleted one only if no other is left. */
async function readVersions(
  client: RegistryClient,
  subject: string,
  { deleted, only }: { readonly deleted: boolean; readonly only?: Version | undefined },
): Promise<VersionRow[]> {
  const all = await client.versions(subject, { deleted });
  const live = deleted ? await client.versions(subject).catch(noneIfMissing) : all;
  const wanted = only === undefined ? all : [only === "latest" ? (live.at(-1) ?? all.at(-1) ?? only) : only];
  return mapInGroups(wanted, async (version) => {
    const found = await client.version(subject, version, { deleted });
    return rowOf(found, !live.includes(found.version));
  });
}

function rowOf({ subject, version, id, schemaType }: RegisteredSchema, deleted: boolean): VersionRow {
  return { subject, version, id, schemaType, deleted };
}

function noneIfMissing(error: { readonly errorCode?: number | null }): never[] {
  if (error.errorCode === SUBJECT_NOT_FOUND) return [];
  throw error;
}

async function mapInGroups<Item, Result>(
  items: readonly Item[],
  map: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  for (let at = 0; at < items.length; at += CONCURRENT_REQUESTS) {
    results.push(...(await Promise.all(items.slice(at, at + CONCURRENT_REQUESTS).map(map))));
  }
  return results;
}
