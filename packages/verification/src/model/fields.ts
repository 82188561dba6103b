/** The prefix that the bundler's `openFields` option gives to private fields. */
const PRIVATE = "private_";

const byClass = new Map<unknown, readonly string[]>();

/** Returns the names of an object's non-function fields. The result is cached per class. */
export function fieldsOf(object: object): readonly string[] {
  const kind = object.constructor;
  if (kind === Object) return namesOf(object);
  let known = byClass.get(kind);
  if (known === undefined) {
    known = namesOf(object);
    byClass.set(kind, known);
  }
  return known;
}

/** Returns the field's name in the source, without the `#`. */
export function nameInSource(field: string): string {
  return field.startsWith(PRIVATE) ? field.slice(PRIVATE.length) : field;
}

function namesOf(object: object): readonly string[] {
  return Object.keys(object).filter((key) => typeof (object as Record<string, unknown>)[key] !== "function");
}
