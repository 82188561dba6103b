/**
 * Determines which simulated process is calling, and redirects its calls to built-in functions. Code outside simulated
 * processes reaches the original functions, so the test runner is unaffected.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { runInThisContext } from "node:vm";
import type { VirtualProcess } from "./virtual-process.ts";

/** The global object of the main realm. Jest gives each test file another one, with a copy of `process`. */
export const mainGlobal = runInThisContext("globalThis") as typeof globalThis;

/** The global objects that the code of a process can reach. */
export const GLOBALS: readonly (typeof globalThis)[] = [...new Set([globalThis, mainGlobal])];

/** State that all copies of this module share. Jest loads one per test file, and they all patch the same modules. */
interface Shared {
  readonly storage: AsyncLocalStorage<VirtualProcess | undefined>;
  /** The original of each replacement, so that replacements never stack. */
  readonly originals: WeakMap<object, object>;
  /** The process whose callback, or the microtasks that follow it, the event loop is running. */
  running: VirtualProcess | undefined;
}

const SHARED = Symbol.for("@chronik/simulator");
const holder = mainGlobal.process as { [SHARED]?: Shared };
holder[SHARED] ??= { storage: new AsyncLocalStorage(), originals: new WeakMap(), running: undefined };
export const shared: Shared = holder[SHARED];

/** Returns the simulated process that is calling, if any. It may be dead. */
export function currentProcess(): VirtualProcess | undefined {
  const process = shared.storage.getStore();
  if (process !== undefined && shared.running === undefined) process.resumedOutside();
  return process;
}

/** Runs a function with the real timers, clocks and I/O. */
export function outside<Result>(body: () => Result): Result {
  return shared.storage.run(undefined, body);
}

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

/**
 * Replaces a function with a proxy, which keeps its name and properties. Does nothing if this version of Node.js lacks
 * the function.
 */
export function replace(owner: object, key: string, traps: ProxyHandler<Callable>): void {
  const present: unknown = Reflect.get(owner, key);
  if (typeof present !== "function") return;
  const original = (shared.originals.get(present) ?? present) as Callable;
  const value = new Proxy(original, traps);
  shared.originals.set(value, original);
  const { enumerable = false } = Object.getOwnPropertyDescriptor(owner, key) ?? {};
  Object.defineProperty(owner, key, { value, enumerable, writable: true, configurable: true });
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
