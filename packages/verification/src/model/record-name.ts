/** Names a record by its unique timestamp: a, b, c and so on. */
export function nameOf({ maxTimestamp }: { readonly maxTimestamp: number }): string {
  return String.fromCharCode(97 + maxTimestamp);
}
