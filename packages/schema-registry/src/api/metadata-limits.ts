/**
 * Unlike a schema, its references, metadata and rules are processed on the registry's thread, also by requests that
 * inherit them.
 */
import { RegistryError } from "../errors.ts";
import { exceedsSize } from "./large-turns.ts";

const MEMBERS = [
  "references",
  "metadata",
  "ruleSet",
  "defaultMetadata",
  "overrideMetadata",
  "defaultRuleSet",
  "overrideRuleSet",
] as const;
/** Lets a request find or import a version of Kafka's default record size, which limits Confluent's versions. */
const REQUEST_CHARACTERS_MAX = 1_250_000;
const NEW_CHARACTERS_MAX = 250_000;
/** Below the limit of a request, so that a version can be imported as the registry returns it. */
const NEW_VALUES_MAX = 5000;

type Holder = { readonly [Name in (typeof MEMBERS)[number]]?: unknown };

export function checkRequestMetadata(body: Holder): void {
  if (exceedsSize(membersOf(body), REQUEST_CHARACTERS_MAX)) throw tooLarge(`${REQUEST_CHARACTERS_MAX} characters`);
}

/** Checks a new version or a configuration. */
export function checkNewMetadata(holder: Holder): void {
  const members = membersOf(holder);
  if (exceedsSize(members, NEW_CHARACTERS_MAX)) throw tooLarge(`${NEW_CHARACTERS_MAX} characters`);
  if (countValuesIn(members) > NEW_VALUES_MAX) throw tooLarge(`${NEW_VALUES_MAX} JSON values`);
}

function membersOf(holder: Holder): unknown[] {
  return MEMBERS.map((name) => holder[name]).filter((member) => member !== undefined);
}

function countValuesIn(value: unknown): number {
  if (typeof value !== "object" || value === null) return 0;
  // A request counts a value in an empty array or object too.
  return Object.values(value).reduce((count: number, member) => count + 1 + countValuesIn(member), 0) || 1;
}

function tooLarge(limit: string): RegistryError {
  const message = `References, metadata and rules, including inherited ones, are limited to ${limit}; send smaller ones`;
  return new RegistryError("bodyTooLarge", message);
}
