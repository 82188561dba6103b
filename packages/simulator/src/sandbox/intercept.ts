/**
 * Redirects the calls that simulated processes make to built-in functions. All other code reaches the original
 * functions, so the test runner is unaffected.
 */
import { sharedState } from "./realms.ts";
import { currentProcess, type VirtualProcess } from "./virtual-process.ts";

/** The original of each replacement, so that replacements never stack. */
const originals = sharedState("originals", () => new WeakMap<object, object>());

/** An intercepted call. */
export interface Call {
  readonly process: VirtualProcess;
  // biome-ignore lint/suspicious/noExplicitAny: the receiver and arguments of arbitrary built-in functions
  readonly self: any;
  // biome-ignore lint/suspicious/noExplicitAny: see above
  readonly args: any[];
  /** Calls the original function, by default with the same arguments. */
  original(...args: unknown[]): unknown;
}

// biome-ignore lint/complexity/noBannedTypes: any function or constructor
type Callable = Function;

/** Returns the function behind a replacement, or the function itself if it is not one. */
export function originalOf(present: object): object {
  return originals.get(present) ?? present;
}

/**
 * Replaces a function with a proxy, which keeps its name and properties. Does nothing if this version of Node.js lacks
 * the function, or if a test has mocked it: processes then call the mock.
 */
export function replace(owner: object, key: string, traps: ProxyHandler<Callable>): void {
  const present: unknown = Reflect.get(owner, key);
  if (typeof present !== "function" || "_isMockFunction" in present) return;
  const original = originalOf(present) as Callable;
  const value = new Proxy(original, traps);
  originals.set(value, original);
  const { enumerable = false } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
  Object.defineProperty(owner, key, { value, enumerable, writable: true, configurable: true });
}

/**
 * Returns the objects that define a method of an instance: its prototype, and the instance if it has a copy, as it does
 * after code has patched the method and assigned the original back.
 */
export function ownersOf(instance: object, key: string): object[] {
  return [Object.getPrototypeOf(instance), ...(Object.hasOwn(instance, key) ? [instance] : [])];
}

/** Passes the calls that simulated processes make to `owner[key]` to a handler. */
export function intercept(owner: object, key: string, handler: (call: Call) => unknown): void {
  replace(owner, key, {
    apply(target, self, args) {
      const process = currentProcess();
      if (process === undefined) return Reflect.apply(target, self, args);
      const original = (...others: unknown[]) => Reflect.apply(target, self, others.length > 0 ? others : args);
      return handler({ process, self, args, original });
    },
  });
}
