/** The differences from Confluent that the reference lists for Protobuf. */
import { Buffer } from "node:buffer";
import { isDeepStrictEqual } from "node:util";
import { fromBinary } from "@bufbuild/protobuf";
import { type DescriptorProto, FieldDescriptorProto_Type, FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import { InvalidSchemaError, type ParsedSchema } from "../../../../packages/schema-registry/src/formats/format.ts";
import { STRICTER } from "../../../../packages/schema-registry/src/formats/protobuf/compatibility.ts";
import { hasSameLayout } from "../../../../packages/schema-registry/src/formats/protobuf/confluent-text.ts";
import { parseProtobuf } from "../../../../packages/schema-registry/src/formats/protobuf/index.ts";
import { comparable } from "../comparable.ts";
import type { ListedDifference, Mismatch, Response } from "./family.ts";

interface Body {
  readonly schema?: string;
  readonly schemaType?: string;
  readonly version?: number;
  readonly error_code?: number;
  readonly message?: string;
  readonly is_compatible?: boolean;
}

/** Valid Protobuf that Confluent's parser rejects, or whose printed form it cannot parse again. */
const UNPARSABLE = [
  /^edition\b/,
  /bytes \w+ = \d+ \[default = "[^"]*[^\w."-]/,
  /; *\/\*.*\*\/ *\S/,
  /reserved [a-z]/,
  /= </,
  /\w\.\(/,
  /reserved [^;]*;$/,
];

/** The lines of Chronik's text that Confluent changes or drops. */
const CHANGED_LINES = [/^import weak /, /\bbytes .*default = "/, /default = .*[^ -~]/, /\d\.\d{4}/, /\boctal = /];

export const listedDifferences: readonly ListedDifference[] = [
  {
    name: "A Protobuf schema finds a version that is only spelled differently",
    explains({ path, body, versions, chronik, confluent }) {
      const [ours, theirs] = [bodyOf(chronik), bodyOf(confluent)];
      if (body?.schemaType !== "PROTOBUF" || !path.startsWith("/subjects/") || ours.schema === undefined) return false;
      const members = membersOf(body.schema);
      const hasMembers = (text: string) => isDeepStrictEqual(membersOf(text), members);
      const isExisting = versions.some(hasMembers) || !path.includes("/versions");
      return isExisting && theirs.version !== ours.version && theirs.schema !== ours.schema && hasMembers(ours.schema);
    },
  },
  {
    name: "Protobuf text keeps its meaning",
    explains: (mismatch) =>
      differOnlyInText(mismatch, (ours, theirs) => {
        const [left, right] = [ours, theirs].map((text) => text.split("\n").filter((line) => line.trim() !== ""));
        const onlyOurs = left!.filter((line) => !right!.includes(line));
        const onlyTheirs = right!.filter((line) => !left!.includes(line));
        if (onlyOurs.length > 0) {
          const isListed = onlyOurs.every((line) => CHANGED_LINES.some((pattern) => pattern.test(line)));
          return isListed && onlyTheirs.length <= onlyOurs.length;
        }
        if (onlyTheirs.length > 0) return false;
        const sent = String(mismatch.body?.schema);
        if (isDeepStrictEqual(left, right)) return /(oneof|extend) \w+ \{\}/.test(sent);
        const firstValues = ours.matchAll(/enum \w+ \{\s+\w+ = (\d+);\s+\w+ = (-?\d+);/g);
        return [...firstValues].some(([, first, second]) => Number(second) < Number(first));
      }),
  },
  {
    name: "An import keeps the text that a registry stored",
    explains: (mismatch) =>
      mismatch.body?.id !== undefined &&
      differOnlyInText(mismatch, (ours, theirs) => ours === mismatch.body?.schema && hasSameLayout(ours, theirs)),
  },
  {
    name: "Valid Protobuf that Confluent cannot parse is accepted",
    explains({ body, chronik, confluent }) {
      const { schema, ...rest } = bodyOf(chronik);
      if (schema === "" && isDeepStrictEqual(comparable({ ...chronik, body: rest }), comparable(confluent)))
        return true;
      if (body?.schemaType !== "PROTOBUF" || bodyOf(chronik).error_code === 42201) return false;
      const { error_code, is_compatible } = bodyOf(confluent);
      if (error_code === 42205) return chronik.status === 200 && parse(body.schema)?.text === "";
      return (
        (error_code === 42201 || is_compatible === false) &&
        JSON.stringify(confluent.body).includes("Syntax error") &&
        UNPARSABLE.some((pattern) => pattern.test(String(body.schema)))
      );
    },
  },
  {
    name: "Protobuf changes that break a reader are incompatible",
    explains({ body, versions, chronik, confluent }) {
      const { is_compatible, message } = bodyOf(chronik);
      if (body?.schemaType !== "PROTOBUF" || confluent.status !== 200) return false;
      if (chronik.status === 409) return message!.split("; ").every((reason) => reason.includes(STRICTER));
      if (is_compatible !== false) return false;
      const sent = parse(body.schema)!;
      return versions
        .flatMap((text) => parse(text) ?? [])
        .flatMap((stored) => [sent.incompatibilities(stored), stored.incompatibilities(sent)])
        .some((reasons) => reasons.some((reason) => reason.endsWith(STRICTER)));
    },
  },
  {
    name: "`format=serialized` has usable maps and groups",
    explains: (mismatch) =>
      mismatch.path.includes("format=serialized") &&
      differOnlyInText(mismatch, (ours, theirs) => isDeepStrictEqual(withoutGenerated(ours), withoutGenerated(theirs))),
  },
];

function bodyOf({ body }: Response): Body {
  return typeof body === "object" && body !== null ? body : { schema: String(body) };
}

/** Parses a schema without its references, so the names of their types remain as written. */
function parse(text: unknown): ParsedSchema | undefined {
  try {
    return parseProtobuf({ text: String(text), references: [], isStored: true });
  } catch (error) {
    if (error instanceof InvalidSchemaError) return undefined;
    throw error;
  }
}

/** Returns the names and numbers of the fields and enum values, other than extensions and those of map entries. */
function membersOf(schema: unknown): string[] {
  const text = parse(schema)?.format("ignore_extensions") ?? "";
  return (text.match(/(?<!\S)(?!key |value )[\w.-]+ = -?\d+(?=[; ])/g) ?? []).sort();
}

function differOnlyInText(
  { chronik, confluent }: Mismatch,
  explains: (ours: string, theirs: string) => boolean,
): boolean {
  const [ours, theirs] = [bodyOf(chronik), bodyOf(confluent)];
  if (ours.schema === undefined || theirs.schema === undefined || ours.schema === theirs.schema) return false;
  const isProtobuf = (ours.schemaType ?? "PROTOBUF") === "PROTOBUF" && !/^\s*[{["]/.test(ours.schema);
  return isProtobuf && ours.version === theirs.version && explains(ours.schema, theirs.schema);
}

/** Returns a descriptor without its groups, and without the names of its map entries and the types of their fields. */
function withoutGenerated(base64: string): unknown {
  const reduce = (message: DescriptorProto): unknown => {
    const entries = new Set(message.nestedType.filter(({ options }) => options?.mapEntry).map(({ name }) => name));
    const isGroup = ({ type }: { type: FieldDescriptorProto_Type }) => type === FieldDescriptorProto_Type.GROUP;
    const groups = new Set(message.field.filter(isGroup).map(({ typeName }) => typeName));
    return {
      ...message,
      name: message.options?.mapEntry ? "" : message.name,
      field: message.field
        .filter((field) => !isGroup(field))
        .map((field) => (entries.has(field.typeName) ? { ...field, type: 0, typeName: "" } : field)),
      nestedType: message.nestedType.filter(({ name }) => !groups.has(name)).map(reduce),
    };
  };
  const file = fromBinary(FileDescriptorProtoSchema, Buffer.from(base64, "base64"));
  return { ...file, messageType: file.messageType.map(reduce) };
}
