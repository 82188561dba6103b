import { ClientError } from "@chronik/client";
import { UsageError } from "@chronik/common";
import type { DiffLine, RegisteredSchema, Schema, Version } from "@chronik/schema-registry/serde";
import { type Output, printOutcome } from "../output.ts";
import { type Registry, withRegistry } from "./open-registry.ts";
import type { SchemaFlags } from "./schema-commands.ts";
import { type FileFlags, readSchema } from "./schema-file.ts";

export interface DiffFlags extends SchemaFlags, FileFlags {
  readonly file?: string;
}

const MARKS = { same: " ", added: "+", removed: "-" } as const;
const CONTEXT_LINES = 3;

/** `chronik schemas diff`. */
export function diffSchemaVersions(
  subject: string,
  older: Version | undefined,
  newer: Version | undefined,
  flags: DiffFlags,
  output: Output,
): Promise<number> {
  const { file } = flags;
  if (file !== undefined && newer !== undefined) throw new UsageError("with --file, specify at most one version");
  return withRegistry(flags, async (registry) => {
    const { client, serde } = registry;
    const from = await client.version(
      subject,
      older ?? (file === undefined ? await previous(registry, subject) : "latest"),
    );
    const to: Schema & { version?: number } =
      file === undefined
        ? await client.version(subject, newer ?? "latest")
        : await readAsStored(registry, file, flags, from);
    const lines = [...diffReferences(from, to), ...serde.diffSchemas(from, to)];
    const changed = lines.some(({ kind }) => kind !== "same");
    const titles = [`--- ${subject} version ${from.version}`, `+++ ${file ?? `${subject} version ${to.version}`}`];
    const json = { subject, from: from.version, to: to.version, file, changed, lines };
    printOutcome(output, flags, changed ? [...titles, ...withContext(lines)] : "no differences", json);
    return 0;
  });
}

async function previous({ client }: Registry, subject: string): Promise<number> {
  const version = (await client.versions(subject)).at(-2);
  if (version !== undefined) return version;
  throw new ClientError("REFUSED", `subject ${subject} has only one version; compare it with a file by using --file`);
}

/** Converts a file to the text that a registry would store, so that formatting and comments are no differences. */
async function readAsStored(
  { client, codec }: Registry,
  file: string,
  flags: DiffFlags,
  from: RegisteredSchema,
): Promise<Schema> {
  const read = await readSchema(file, flags, client);
  const schema = read.references.length > 0 ? read : { ...read, references: from.references };
  return { ...schema, schema: (await codec.parse(schema)).text };
}

function diffReferences(from: Schema, to: Schema): DiffLine[] {
  const linesOf = ({ references }: Schema) =>
    references.map((each) => `reference ${each.name}=${each.subject}:${each.version}`);
  const before = linesOf(from);
  const after = linesOf(to);
  return [
    ...before.filter((text) => !after.includes(text)).map((text) => ({ kind: "removed" as const, text })),
    ...after.filter((text) => !before.includes(text)).map((text) => ({ kind: "added" as const, text })),
  ];
}

/** Formats the changed lines and their surroundings. Each run of other lines becomes "…". */
function withContext(lines: readonly DiffLine[]): string[] {
  const isShown = lines.map((_, at) =>
    lines.slice(Math.max(0, at - CONTEXT_LINES), at + CONTEXT_LINES + 1).some(({ kind }) => kind !== "same"),
  );
  return lines.flatMap(({ kind, text }, at) => {
    if (isShown[at]) return `${MARKS[kind]} ${text}`.trimEnd();
    return isShown[at - 1] === false ? [] : "  …";
  });
}
