/* Checks of what the types cannot guarantee for a JavaScript caller. */

/** Whether a value can be an index, a term or a size. */
export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

/** Whether a value is a Uint8Array or a Buffer. `instanceof` would reject those of another realm, such as Jest's. */
export function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === "Uint8Array";
}

/** Whether a value is an array of matching items. Unlike `every`, it does not skip the holes of a sparse array. */
export function isArrayOf<Item>(items: readonly Item[], matches: (item: Item) => boolean): boolean {
  return Array.isArray(items) && items.findIndex((item) => !matches(item)) === -1;
}

export function isThenable(value: unknown): value is PromiseLike<unknown> {
  return typeof (value as PromiseLike<unknown> | undefined)?.then === "function";
}

/** Returns the first of `methods` that a port does not have. */
export function missingMethod(port: unknown, methods: readonly string[]): string | undefined {
  return methods.find((name) => typeof (port as Record<string, unknown> | undefined)?.[name] !== "function");
}

/** Formats a value for an error message, so that the string "1" can be told from the number. */
export function describe(value: unknown): string {
  if (typeof value === "string") return `"${value}"`;
  return Object(value) === value ? Object.prototype.toString.call(value) : String(value);
}

/** @throws TypeError unless `isValid`. */
export function requireArgument(isValid: boolean, requirement: string, value: unknown): void {
  if (!isValid) throw new TypeError(`${requirement}, not ${describe(value)}`);
}
