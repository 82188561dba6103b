import { type AnyApi, errorCodes, errorInfo } from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import { formatValue, invalid } from "./control-error.ts";

const byName = new Map([...allApis.values()].map((api) => [api.name.toLowerCase(), api]));

/** @throws ControlError if neither Kafka nor Chronik has such an API. */
export function apiNamed(name: string): AnyApi {
  const api = byName.get(String(name).toLowerCase());
  if (api !== undefined) return api;
  const similar = [...byName.values()].filter((each) => each.name.toLowerCase().includes(String(name).toLowerCase()));
  const known = similar.length > 0 ? similar : [...byName.values()];
  throw invalid(`unknown API ${JSON.stringify(name)}; supported APIs: ${known.map((each) => each.name).join(", ")}`);
}

/** @throws ControlError if Kafka has no such error, or if it is NONE. */
export function errorNamed(error: string | number): number {
  const code = typeof error === "number" ? error : errorCodes[String(error).toUpperCase() as keyof typeof errorCodes];
  if (code !== undefined && code !== errorCodes.NONE && errorInfo(code) !== null) return code;
  const example = "NOT_LEADER_OR_FOLLOWER or 6";
  throw invalid(`unknown error ${JSON.stringify(error)}; use a Kafka error name or code, such as ${example}`);
}

/** Returns "NONE" for 0. */
export function nameOfError(code: number): string {
  return errorInfo(code)?.name ?? String(code);
}

/** @throws ControlError unless the value is an integer of at least `min`. */
export function expectInteger(what: string, value: number, min: number): number {
  if (Number.isSafeInteger(value) && value >= min) return value;
  throw invalid(`${what} must be an integer of at least ${min}, not ${formatValue(value)}`);
}
