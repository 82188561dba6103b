/**
 * The `globalThis` of one start. Modules are compiled in the real realm, so a name without that prefix refers to the
 * real global object, which forwards the names that a process has set to the calling process.
 */
import { runInNewContext } from "node:vm";
import { isLoadingLibrary } from "../sandbox/libraries.ts";
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { outside, ownerOfContext, type VirtualProcess } from "../sandbox/virtual-process.ts";
import { SCOPED_GLOBALS } from "./compile.ts";
import { copyOf, define, type Properties } from "./properties.ts";

/** The other globals of Node.js are accessors or are not enumerable, unlike those that a library assigns. */
const ENUMERABLE_BUILT_IN =
  /^(global|(set|clear)(Immediate|Interval|Timeout)|queueMicrotask|structuredClone|atob|btoa|fetch|performance|crypto|navigator)$/;

const shared = sharedState("global objects", () => ({
  byProcess: new WeakMap<VirtualProcess, Properties>(),
  /** The getters by which the real global object forwards names. */
  forwarders: new WeakSet<object>(),
  /** The global objects of the processes that are alive. */
  alive: new Set<Properties>(),
  /** For each forwarded name that the real global object did not have, the function that removes it again. */
  removers: new Map<string, () => void>(),
  /** What the test and its libraries add is omitted, because all starts and seeds would share it. */
  builtIns: Reflect.ownKeys(mainGlobal).filter(isBuiltIn),
  reflectKeys: runInNewContext("Reflect.ownKeys(Reflect)") as PropertyKey[],
}));

export const BUILT_IN_GLOBALS: readonly PropertyKey[] = shared.builtIns;

export function createGlobal(owner: VirtualProcess, values: Properties): Properties {
  const own = copyOf(mainGlobal, []);
  for (const key of shared.builtIns) {
    const { enumerable = false, get, value } = Object.getOwnPropertyDescriptor(mainGlobal, key) ?? {};
    // Outside, because the real getter may forward to this one.
    const lazy = {
      get: () => outside(() => Reflect.get(mainGlobal, key)),
      set: (to: unknown) => define(global, { [key]: to }),
    };
    Object.defineProperty(own, key, { ...(get ? lazy : { value, writable: true }), enumerable, configurable: true });
  }
  const global = new Proxy(own, {
    defineProperty(target, key, descriptor) {
      if (typeof key === "string") forward(key);
      return Reflect.defineProperty(target, key, descriptor);
    },
  });
  define(own, { global, globalThis: global, Reflect: copyOf(mainGlobal.Reflect, shared.reflectKeys), ...values });
  shared.byProcess.set(owner, own);
  owner.aroundCallbacks(() => adoptImplicitGlobals(global));
  shared.alive.add(own);
  owner.afterEnd(() => {
    shared.alive.delete(own);
    for (const [name, remove] of shared.removers) {
      if (![...shared.alive].some((each) => Object.hasOwn(each, name))) remove();
    }
  });
  return global;
}

/**
 * Sloppy code creates a real global by assigning to an undeclared name, which cannot be intercepted. Returns a function
 * that moves the globals that have appeared in the meantime to the process.
 */
function adoptImplicitGlobals(global: Properties): () => void {
  const before = Object.keys(mainGlobal);
  return () => {
    const after = Object.keys(mainGlobal);
    if (after.at(-1) === before.at(-1)) return;
    for (const name of after.filter((each) => !before.includes(each))) {
      const descriptor = Object.getOwnPropertyDescriptor(mainGlobal, name)!;
      if (Reflect.deleteProperty(mainGlobal, name)) Object.defineProperty(global, name, descriptor);
    }
  };
}

function isBuiltIn(key: string | symbol): boolean {
  if (typeof key === "symbol") return key === Symbol.toStringTag;
  const { enumerable, get } = Object.getOwnPropertyDescriptor(mainGlobal, key)!;
  return !enumerable || get !== undefined || ENUMERABLE_BUILT_IN.test(key);
}

/** Makes a name refer to the `globalThis` of the calling process. For all other code, it keeps its value. */
function forward(name: string): void {
  const {
    configurable = true,
    enumerable = false,
    get: present,
  } = Object.getOwnPropertyDescriptor(mainGlobal, name) ?? {};
  if (!configurable || shared.forwarders.has(present!) || SCOPED_GLOBALS.some((each) => each === name)) return;
  let real: unknown = outside(() => Reflect.get(mainGlobal, name));
  const ownGlobals = (): Properties | undefined => shared.byProcess.get(ownerOfContext()!);
  const get = (): unknown => {
    const own = ownGlobals();
    return own === undefined ? real : own[name];
  };
  const set = (value: unknown): void => {
    // Otherwise a global of the simulator's own dependency would appear when the forwarder is removed.
    if (isLoadingLibrary()) return;
    const own = ownGlobals();
    if (own === undefined) real = value;
    else define(own, { [name]: value });
  };
  shared.forwarders.add(get);
  // While the getter exists, reading the name cannot throw a ReferenceError.
  if (!(name in mainGlobal)) {
    shared.removers.set(name, () => {
      shared.removers.delete(name);
      if (Object.getOwnPropertyDescriptor(mainGlobal, name)?.get !== get) return;
      Reflect.deleteProperty(mainGlobal, name);
      if (real !== undefined) Reflect.set(mainGlobal, name, real);
    });
  }
  Object.defineProperty(mainGlobal, name, { configurable, enumerable, get, set });
}
