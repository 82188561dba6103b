/** Selects topics by name, for mirrors and comparisons. */

/** Returns whether a name matches a pattern in which `*` stands for any text. Unlike a RegExp, it never backtracks. */
export function matchesPattern(pattern: string, name: string): boolean {
  const [first = "", ...parts] = pattern.split("*");
  const last = parts.pop();
  if (last === undefined) return name === pattern;
  if (!name.startsWith(first)) return false;
  let position = first.length;
  for (const part of parts) {
    position = name.indexOf(part, position);
    if (position < 0) return false;
    position += part.length;
  }
  return name.slice(position).endsWith(last);
}

/** Returns whether a topic belongs to the brokers themselves, whether they are Chronik's, Apache's or Confluent's. */
export function isVendorTopic(name: string): boolean {
  return name.startsWith("__") || name.startsWith("_confluent");
}

/** Returns whether one of the patterns selects a topic. The brokers' own topics are selected only by their names. */
export function selectsTopic(patterns: readonly string[], name: string): boolean {
  return isVendorTopic(name) ? patterns.includes(name) : patterns.some((pattern) => matchesPattern(pattern, name));
}
