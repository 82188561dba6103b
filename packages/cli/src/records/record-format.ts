import { escapeLine, UsageError } from "@chronik/common";
import { unescapeBytes } from "./escapes.ts";
import type { PrintedRecord } from "./record-decoder.ts";
import { recordToJson } from "./record-json.ts";

/** Returns the bytes to print for a record, including the line ending. */
export type RecordFormat = (record: PrintedRecord) => Buffer;

export interface FormatFlags {
  readonly json?: true;
  readonly format?: string;
  readonly keySeparator?: string;
}

type Field = (record: PrintedRecord) => Uint8Array | string | number | bigint | null;

const NOTHING = Buffer.alloc(0);
const NEWLINE = Buffer.from("\n");

const FIELDS: Readonly<Record<string, Field>> = {
  "%t": ({ topic }) => topic,
  "%p": ({ partition }) => partition,
  "%o": ({ offset }) => offset,
  "%d": ({ timestamp, exactTimestamp }) => exactTimestamp ?? timestamp,
  // `toJSON` returns null if the timestamp is outside the range of dates.
  "%d{iso}": ({ timestamp }) => (timestamp === -1 ? null : new Date(timestamp).toJSON()),
  "%k": (record) => contentOf(record, "key"),
  "%k{hex}": ({ key }) => key?.toHex() ?? null,
  "%k{base64}": ({ key }) => key?.toBase64() ?? null,
  "%K": ({ key }) => key?.length ?? -1,
  "%v": (record) => contentOf(record, "value"),
  "%v{hex}": ({ value }) => value?.toHex() ?? null,
  "%v{base64}": ({ value }) => value?.toBase64() ?? null,
  "%V": ({ value }) => value?.length ?? -1,
  "%h": ({ headers }) =>
    Buffer.concat(headers.flatMap(({ key, value }, at) => [toBytes(`${at > 0 ? "," : ""}${key}=`), toBytes(value)])),
  "%%": () => "%",
};

export function printsJson({ json, format }: FormatFlags): boolean {
  return json === true || format === "json";
}

/** @throws UsageError if the template is invalid. */
export function chooseFormat(flags: FormatFlags): RecordFormat {
  const { format, keySeparator } = flags;
  if (printsJson(flags)) return (record) => Buffer.from(`${escapeLine(recordToJson(record))}\n`);
  if (format !== undefined) return compileTemplate(format);
  if (keySeparator === undefined) return (record) => Buffer.concat([contentOf(record, "value"), NEWLINE]);
  const separator = unescapeBytes(keySeparator);
  return (record) => Buffer.concat([contentOf(record, "key"), separator, contentOf(record, "value"), NEWLINE]);
}

/** Returns a key or value as JSON if it was decoded, and otherwise as it is stored. */
function contentOf(record: PrintedRecord, part: "key" | "value"): Uint8Array {
  const decoding = record.decoded?.[part];
  return decoding?.json !== undefined ? Buffer.from(decoding.json) : (record[part] ?? NOTHING);
}

function compileTemplate(template: string): RecordFormat {
  const expected = `use ${Object.keys(FIELDS).join(" ")}, for example '%k\\t%v\\n'`;
  const parts = template.split(/(%[a-zA-Z]\{\w+\}|%.?)/su);
  if (parts.length === 1) throw new UsageError(`--format has no placeholder; ${expected}`);
  const fields = parts.map((part, index): Field => {
    if (index % 2 === 0) {
      const literal = unescapeBytes(part);
      return () => literal;
    }
    const field = FIELDS[part];
    if (field === undefined) throw new UsageError(`--format has the unknown placeholder ${part}; ${expected}`);
    return field;
  });
  return (record) => Buffer.concat(fields.map((field) => toBytes(field(record))));
}

function toBytes(value: ReturnType<Field>): Uint8Array {
  return value instanceof Uint8Array ? value : Buffer.from(String(value ?? ""));
}
