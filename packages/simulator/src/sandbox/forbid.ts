/** Makes functions fail the run if a simulated process calls them. */
import { type Call, replace } from "./intercept.ts";
import { mainGlobal } from "./realms.ts";
import { currentProcess } from "./virtual-process.ts";

/** Functions and classes, by name. */
type Binding = Readonly<Record<string, { readonly prototype: object }>>;

const ARGUMENT_LENGTH_MAX = 200;

/**
 * Rejects calls of `owner[key]`, with or without `new`.
 *
 * @param describe Completes "process billing-1 …", given the arguments.
 */
export function forbid(
  owner: object,
  key: string,
  describe: (args: Call["args"]) => string,
  alternative: string,
): void {
  function check(args: unknown[]): void {
    const process = currentProcess();
    if (process !== undefined) throw process.escape(describe(args), alternative);
  }
  replace(owner, key, {
    apply(target, self, args) {
      check(args);
      return Reflect.apply(target, self, args);
    },
    construct(target, args, newTarget) {
      check(args);
      return Reflect.construct(target, args, newTarget);
    },
  });
}

/** Rejects several functions of an object that the message calls `name`. */
export function forbidAll(owner: object, name: string, alternative: string, keys = functionsOf(owner)): void {
  for (const key of keys) forbid(owner, key, (args) => describeCall(`${name}.${key}`, args), alternative);
}

/** Returns the names of a module's public functions, without its classes. */
export function functionsOf(module: object): string[] {
  return Object.keys(module).filter((key) => /^[a-z]/.test(key) && typeof Reflect.get(module, key) === "function");
}

/** Returns "called name(…)" with the first argument, if that is a path, a command, a host or a port. */
export function describeCall(name: string, [first]: readonly unknown[]): string {
  const { href, port, path } = Object(first) as Record<string, unknown>;
  const subject = Buffer.isBuffer(first) ? first.toString() : (href ?? port ?? path ?? first);
  if (typeof subject === "number") return `called ${name}(${subject})`;
  return `called ${name}(${typeof subject === "string" ? `"${subject.slice(0, ARGUMENT_LENGTH_MAX)}"` : ""})`;
}

/** Returns the object through which a built-in module reaches its native code. */
export function bindingOf(name: string): Binding {
  const process = mainGlobal.process as unknown as { noDeprecation: unknown; binding(name: string): Binding };
  const { noDeprecation } = process;
  // The function is deprecated without a replacement, and warns under `--pending-deprecation`.
  if (!noDeprecation) process.noDeprecation = true;
  const binding = process.binding(name);
  if (!noDeprecation) process.noDeprecation = noDeprecation;
  return binding;
}
