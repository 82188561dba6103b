/** Converts values between JavaScript and SQLite. */
import type { SQLInputValue, SQLOutputValue } from "node:sqlite";
import { types } from "node:util";
import { show } from "../checks.ts";
import { invalidParameters } from "./rejections.ts";
import type { ParsedStatement } from "./sql-text.ts";
import type { SqlRow } from "./sql-types.ts";

export type Bindings = [named: Record<string, SQLInputValue>, ...positional: SQLInputValue[]];

/** Checks that the parameters fit the statement. SQLite would take a missing one for NULL. */
export function bindingsOf({ positions, names }: ParsedStatement, params: unknown): Bindings {
  if (positions > 0 && names.size > 0) throw invalidParameters("use either ? or named parameters, not both");
  const given = params === undefined ? (names.size > 0 ? {} : []) : params;
  if (Array.isArray(given) && names.size === 0) {
    if (given.length === positions) return [{}, ...Array.from(given, (value, at) => toSqlite(value, at + 1))];
    throw invalidParameters(`the statement has ${positions} parameters, but params has ${given.length} values`);
  }
  if (Object.prototype.toString.call(given) !== "[object Object]" || positions > 0) {
    throw invalidParameters(`params must be ${names.size > 0 ? "an object" : "an array"}, not ${show(params)}`);
  }
  const values = new Map(Object.entries(given as object));
  const named: Record<string, SQLInputValue> = {};
  for (const name of names) named[name] = toSqlite(values.get(values.has(name) ? name : name.slice(1)), name);
  for (const key of values.keys()) {
    if (["", ":", "@", "$"].some((prefix) => names.has(prefix + key))) continue;
    throw invalidParameters(`the statement has no parameter ${show(key)}`);
  }
  return [named];
}

function toSqlite(value: unknown, name: string | number): SQLInputValue {
  // node:sqlite binds every number as REAL, so that 1 would become '1.0' in a TEXT column.
  if (typeof value === "number" && !Number.isNaN(value)) return Number.isSafeInteger(value) ? BigInt(value) : value;
  if (typeof value === "string" || value === null || types.isUint8Array(value)) return value;
  if (typeof value === "bigint" && BigInt.asIntN(64, value) === value) return value;
  if (typeof value === "boolean") return BigInt(value);
  const choices = "null, a number, a 64-bit BigInt, a boolean, a string or a Uint8Array";
  throw invalidParameters(`parameter ${name} must be ${choices}, not ${show(value)}`);
}

/** Returns a plain object for a row that was read with `readBigInts`. */
export function rowOf(row: Record<string, SQLOutputValue>): SqlRow {
  const plain = { ...row } as SqlRow;
  for (const key in plain) {
    const value = row[key];
    if (typeof value === "bigint") plain[key] = integerOf(value);
    else if (types.isUint8Array(value)) plain[key] = Buffer.from(value.buffer, value.byteOffset, value.length);
  }
  return plain;
}

export function integerOf(value: number | bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}
