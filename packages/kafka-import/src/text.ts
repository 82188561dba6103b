/** Formats lists of names for messages. */

const NAMED_MAX = 5;

/** Lists the first few names and counts the rest. */
export function listed(names: readonly string[]): string {
  const more = names.length - NAMED_MAX;
  return names.slice(0, NAMED_MAX).join(", ") + (more > 0 ? ` and ${more} more` : "");
}
