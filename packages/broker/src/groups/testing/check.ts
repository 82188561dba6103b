/** @throws if a simulation invariant is violated. */
export function check(condition: boolean, message: string): asserts condition {
  if (!condition) throw new Error(message);
}
