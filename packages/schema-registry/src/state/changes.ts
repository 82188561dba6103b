/** Describes what the records of a write change, for an audit log. */
import type { LogRecord } from "../ports.ts";
import type { Fields } from "./fields.ts";
import { parseFields, textOf } from "./records.ts";

const VALUE_LENGTH_MAX = 100;

/** Returns one phrase per change, such as `subject orders-value: registered version 2 with id 7`. */
export function describeChanges(records: readonly LogRecord[]): string[] {
  const changes: string[] = [];
  /** By resource. A subject can lose thousands of versions in one write. */
  const removed = new Map<string, Set<number>>();
  for (const record of records) {
    const { keytype, subject, version } = parseFields(textOf(record.key)!, "key");
    const value = record.value && parseFields(textOf(record.value)!, "value");
    const resource = typeof subject === "string" ? `subject ${subject}` : "registry";
    if (keytype === "SCHEMA" && value === null) {
      removed.getOrInsertComputed(resource, () => new Set()).add(version as number);
    } else if (keytype !== "NOOP" && !(keytype === "DELETE_SUBJECT" && value === null)) {
      changes.push(`${resource}: ${describeChange(String(keytype), value)}`);
    }
  }
  for (const [resource, versions] of removed) {
    const sorted = [...versions].sort((a, b) => a - b);
    const which =
      sorted.length === 1 ? `version ${sorted[0]}` : `${sorted.length} versions from ${sorted[0]} to ${sorted.at(-1)}`;
    changes.push(`${resource}: permanently deleted ${which}`);
  }
  // A setting can have a tombstone for each spelling of its key.
  return [...new Set(changes)];
}

function describeChange(keytype: string, value: Fields | null): string {
  const kind = keytype.toLowerCase();
  if (value === null) return `deleted ${kind}`;
  const { subject: _, ...fields } = value;
  if (keytype === "SCHEMA") {
    return `${fields.deleted ? "soft-deleted" : "registered"} version ${fields.version} with id ${fields.id}`;
  }
  if (keytype === "DELETE_SUBJECT") return `soft-deleted all versions up to ${fields.version}`;
  // Metadata and rule sets can be large, and can contain secrets.
  const settings = Object.entries(fields).map(([name, setting]) =>
    typeof setting === "object" ? `${name}=…` : `${name}=${String(setting).slice(0, VALUE_LENGTH_MAX)}`,
  );
  return ["set", ...settings].join(" ");
}
