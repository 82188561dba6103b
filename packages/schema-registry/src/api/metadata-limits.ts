/** Unlike a schema, metadata and rules are processed on the registry's thread, also by requests that inherit them. */
import { RegistryError } from "../errors.ts";
import { exceedsSize } from "./large-turns.ts";

const MEMBERS = [
  "metadata",
  "ruleSet",
  "defaultMetadata",
  "overrideMetadata",
  "defaultRuleSet",
  "overrideRuleSet",
] as const;
const NEW_METADATA_MAX = 250_000;
/** Lets a request find or import whatever fits Kafka's default record size, which limits Confluent's versions. */
export const REQUEST_METADATA_MAX = 1_250_000;

/** Checks a request, a schema or a configuration. */
export function requireSmallMetadata(
  holder: { readonly [Name in (typeof MEMBERS)[number]]?: unknown },
  charactersMax: number = NEW_METADATA_MAX,
): void {
  const members = MEMBERS.map((name) => holder[name]);
  if (!exceedsSize(members, charactersMax)) return;
  const limit = `Metadata and rules, including inherited ones, are limited to ${charactersMax} characters`;
  throw new RegistryError("bodyTooLarge", `${limit}; send smaller ones`);
}
