/** Limits on a schema, which bound the time and memory that one request can use. */
export const LIMITS = {
  /** The size of a schema's text in bytes. */
  schemaBytes: 4 * 1024 * 1024,
  /** The nesting depth of a schema, and of data. */
  depth: 200,
  /** The number of JSON objects and arrays in a schema. A real schema of the maximum size has at most half as many. */
  containers: 400_000,
  /** The number of schemas that one schema references, directly or indirectly. */
  references: 1000,
  /** The number of pairs of types that one compatibility check compares. */
  comparisons: 1_000_000,
} as const;

/**
 * Raises a limit on the number of parts for a stored or imported schema, which earlier releases and other registries
 * limited only by its size.
 */
export function scaleLimit(limit: number, isStored: boolean | undefined): number {
  return isStored ? 4 * limit : limit;
}
