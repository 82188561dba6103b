/** Copies and defines properties without running setters. */
export type Properties = Record<PropertyKey, unknown>;

/** Copies the properties of an object. A getter still reads the original, until the copy's property is assigned. */
export function copyOf(original: object, keys: readonly PropertyKey[] = Reflect.ownKeys(original)): Properties {
  const copy: Properties = Object.create(Object.getPrototypeOf(original));
  for (const key of keys) {
    const descriptor = Object.getOwnPropertyDescriptor(original, key);
    if (descriptor === undefined) continue;
    const { enumerable = false, get, value } = descriptor;
    const set = (assigned: unknown) => define(copy, { [key]: assigned });
    const access = get ? { get: () => Reflect.get(original, key), set } : { value, writable: true };
    Object.defineProperty(copy, key, { ...access, enumerable, configurable: true });
  }
  return copy;
}

export function define(target: object, values: Properties): void {
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(values));
}
