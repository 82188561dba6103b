import { expect, it } from "vitest";
import type { LogRecord } from "../ports.ts";
import { findConflict } from "./additions.ts";
import { configRecord, schemaKey, tombstone } from "./records.ts";
import { RegistryState } from "./registry-state.ts";

function version(subject: string, id: number, type: string, more = {}): LogRecord {
  const value = { subject, version: 1, id, schema: `"${type}"`, ...more };
  return { key: Buffer.from(schemaKey(subject, 1)), value: Buffer.from(JSON.stringify(value)) };
}

const GUID = "00000000-0000-0000-0000-000000000001";
const state = new RegistryState(() => {});
state.apply({ ...version("a", 5, "int"), offset: 0 });

it("accepts new versions, shared ids and a repetition", () => {
  const records = [version("a", 5, "int"), version("b", 5, "int"), version("c", 7, "long"), version("d", 6, "null")];
  expect(findConflict(state, records)).toBeNull();
});

it.for<[string, LogRecord[]]>([
  ["has the id 5", [version("b", 5, "long")]],
  ["has the id 5", [version("a", 5, "long")]],
  ["has the id 2100000000", [version("b", 2_100_000_000, "long")]],
  ["has the id 4", [version("b", 4, "long")]],
  ["a GUID", [version("b", 6, "long", { guid: state.version("a", 1)!.guid })]],
  ["a GUID", [version("b", 6, "long", { guid: GUID }), version("c", 7, "null", { guid: GUID })]],
  ["would change version 1", [version("a", 6, "long")]],
  ["would change version 1", [version("a", 5, "int", { deleted: true })]],
  ["would change version 1", [version("b", 6, "long"), version("b", 7, "null")]],
  ["contradicts", [version("b", 6, "long"), version("c", 6, "null")]],
  ["record 1", [version("b", 6, "long"), version("b", 6, "null")]],
  ["is invalid", [version("b", -1, "long")]],
  ["is not a version", [tombstone(schemaKey("a", 1))]],
  ["is not a version", [configRecord(null, {})]],
  ["is not a version", [{ key: null, value: Buffer.from("x") }]],
])("rejects records with the reason: %s", ([reason, records]) => {
  expect(findConflict(state, records)).toContain(reason);
});
