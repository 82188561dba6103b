/** Jest runs each test file in a realm of its own, with its own globals and its own copy of this package. */
import { runInThisContext } from "node:vm";

/** The global object of the main realm. */
export const mainGlobal = runInThisContext("globalThis") as typeof globalThis;

/** The global objects that the code of a process can reach. */
export const GLOBALS: readonly (typeof globalThis)[] = [...new Set([globalThis, mainGlobal])];

/** Returns state that all copies of this package share, because they all patch the same built-in modules. */
export function sharedState<State>(name: string, create: () => State): State {
  const holder = mainGlobal.process as unknown as Record<symbol, State>;
  const key = Symbol.for(`@chronik/simulator/${name}`);
  if (!(key in holder)) Object.defineProperty(holder, key, { value: create() });
  return holder[key]!;
}
