/** Estimates of the memory that the state takes, which err on the high side. */
import type { Config, Entry } from "./model.ts";

/** An object with its entries in the indexes. */
const OBJECT_BYTES = 400;
/** Parsed JSON with many short members is this much larger than its text. */
const PARSED_FACTOR = 4;

/** The size of a version or a setting, apart from its content. */
export function footprintOfName(subject: string | null): number {
  return OBJECT_BYTES + (subject?.length ?? 0);
}

export function footprintOfEntry({ schema, references, metadata, ruleSet }: Entry): number {
  return OBJECT_BYTES + schema.length + PARSED_FACTOR * JSON.stringify([references, metadata, ruleSet]).length;
}

export function footprintOfConfig(subject: string | null, config: Config | undefined): number {
  return config === undefined ? 0 : footprintOfName(subject) + PARSED_FACTOR * JSON.stringify(config).length;
}
