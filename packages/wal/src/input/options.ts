/* Checks of option objects. */
import { isSimilar } from "@chronik/diagnostics";
import { requireFunction, requireObject, wrongNumber, wrongType } from "./values.ts";

/** The valid values of a numeric option. */
export interface NumberRule {
  readonly min: number;
  readonly isFinite?: boolean;
  /** Whether a fraction is kept. By default it is rounded down, so that a size can be a share of another. */
  readonly keepsFraction?: boolean;
}

export const SIZE: NumberRule = { min: 0 };
export const POSITIVE_SIZE: NumberRule = { min: 1 };
/** A duration that may be `Infinity`, which means never. */
export const DURATION: NumberRule = { min: 0, keepsFraction: true };
/** A duration that an operation waits for. */
export const DELAY: NumberRule = { ...DURATION, isFinite: true };

/**
 * Returns a checked copy of the numeric options that are set. It omits those that are `undefined` or `null`, so it can
 * be spread over the defaults.
 *
 * @param others The names of options that are not numbers.
 */
export function numericOptions<Name extends string>(
  what: string,
  options: Partial<Record<NoInfer<Name>, unknown>> | undefined,
  rules: Readonly<Record<Name, NumberRule>>,
  others: readonly string[] = [],
): Partial<Record<Name, number>> {
  const checked: Partial<Record<Name, number>> = {};
  if (options === undefined || options === null) return checked;
  const names = Object.keys(rules) as Name[];
  requireOptions(what, options, [...names, ...others]);
  for (const name of names) {
    const value = options[name];
    if (value === undefined || value === null) continue;
    const { min, isFinite: mustBeFinite = false, keepsFraction = false } = rules[name];
    if (typeof value !== "number" || !(value >= min) || (mustBeFinite && !Number.isFinite(value))) {
      throw wrongNumber(name, `a ${mustBeFinite ? "finite " : ""}number of at least ${min}`, value);
    }
    checked[name] = keepsFraction ? value : Math.floor(value);
  }
  return checked;
}

/**
 * Requires an object in which no property looks like a misspelling of an option that is not set. Other unknown
 * properties are valid, because callers spread larger objects, such as `nodePorts`, into their options.
 */
export function requireOptions(what: string, options: object, names: readonly string[]): void {
  requireObject(what, options);
  for (const given of Object.keys(options)) {
    if (names.includes(given)) continue;
    const meant = names.find((name) => !(name in options) && isSimilar(given, name));
    if (meant !== undefined) throw new TypeError(`unknown option "${given}" in ${what}: did you mean "${meant}"?`);
  }
}

/** Rejects options that belong in the nested object `group`, and would be ignored at the top level. */
export function rejectMisplaced(options: object, group: string, names: readonly string[]): void {
  const misplaced = names.find((name) => Object.hasOwn(options, name) && isTuning(Reflect.get(options, name)));
  if (misplaced !== undefined) throw new TypeError(`the option "${misplaced}" belongs in "${group}": move it there`);
}

/** Requires each of these options to be a function, unless it is omitted. */
export function requireOptionalFunctions<Options>(options: Options, names: readonly (keyof Options & string)[]): void {
  for (const name of names) if ((options[name] ?? null) !== null) requireFunction(name, options[name]);
}

/** Requires an object whose methods are all optional. */
export function requireVisitor<Visitor extends object>(visitor: Visitor, methods: (keyof Visitor & string)[]): void {
  requireObject("the visitor", visitor);
  requireOptionalFunctions(visitor, methods);
}

export function requireOptionalBoolean(name: string, value: unknown): void {
  if (typeof (value ?? false) !== "boolean") throw wrongType(name, "true or false", value);
}

/** Tuning options are numbers or groups of numbers. A logger, for example, is neither. */
function isTuning(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return typeof value === "number";
  return Object.values(value).length > 0 && Object.values(value).every((each) => typeof each === "number");
}
