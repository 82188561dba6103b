/**
 * Undoes patches to the built-in classes and prototypes, which cannot be copied for each start. Processes that are alive
 * at the same time share them, and they are restored when the last one ends, so no patch reaches the next run.
 */
import { replace } from "../sandbox/intercept.ts";
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { ownerOfContext, type VirtualProcess } from "../sandbox/virtual-process.ts";
import { BUILT_IN_GLOBALS } from "./globals.ts";
import type { Properties } from "./properties.ts";

/** Accessors and instances whose state is elsewhere, or is mixed with that of the test. */
const SETTINGS: Readonly<Record<string, (module: Properties) => readonly [owner: unknown, keys: string[]]>> = {
  "node:events": (events) => [events, ["defaultMaxListeners", "captureRejections"]],
  "node:http": ({ globalAgent }) => [globalAgent, ["keepAlive", "maxSockets", "maxFreeSockets", "maxTotalSockets"]],
  "node:https": ({ globalAgent }) => [globalAgent, ["keepAlive", "maxSockets", "maxFreeSockets", "maxTotalSockets"]],
};

const state = sharedState("shared objects", () => ({
  processes: new Set<VirtualProcess>(),
  /** The function that restores each object. */
  restorers: new Map<object, () => void>(),
  modules: new Set<string>(),
}));

export function guardSharedObjects(owner: VirtualProcess): void {
  if (state.processes.size === 0) {
    keepPatchesConfigurable();
    guardClassesOf(mainGlobal, BUILT_IN_GLOBALS);
    guardBuiltInGlobals();
  }
  state.processes.add(owner);
  owner.afterEnd(() => {
    state.processes.delete(owner);
    if (state.processes.size > 0) return;
    for (const restore of state.restorers.values()) restore();
    state.restorers.clear();
    state.modules.clear();
  });
}

/** Must be called before a process receives a built-in module. */
export function guardModule(name: string, module: object): void {
  if (state.modules.has(name) || state.processes.size === 0) return;
  state.modules.add(name);
  guardClassesOf(module, Object.keys(module));
  if (typeof module === "function") guard(module);
  const [owner, keys] = SETTINGS[name]?.(module as Properties) ?? [];
  if (keys === undefined) return;
  const values = Object.fromEntries(keys.map((key) => [key, Object(owner)[key]]));
  state.restorers.set(values, () => Object.assign(Object(owner), values));
}

function guardClassesOf(holder: object, keys: readonly PropertyKey[]): void {
  for (const key of keys) {
    if (!/^[A-Z]/.test(String(key))) continue;
    // A getter would load a part of Node.js that the process may never use.
    const { value } = Object.getOwnPropertyDescriptor(holder, key) ?? {};
    for (const object of [value, value?.prototype]) if (Object(object) === object) guard(object);
  }
}

function guard(object: object): void {
  if (state.restorers.has(object)) return;
  const saved = new Map(Reflect.ownKeys(object).map((key) => [key, Object.getOwnPropertyDescriptor(object, key)!]));
  state.restorers.set(object, () => {
    for (const key of Reflect.ownKeys(object)) if (!saved.has(key)) Reflect.deleteProperty(object, key);
    for (const [key, descriptor] of saved) {
      const present = Object.getOwnPropertyDescriptor(object, key);
      const isSame = present && Object.is(present.value, descriptor.value) && present.get === descriptor.get;
      if (!isSame) Reflect.defineProperty(object, key, descriptor);
    }
  });
}

/** Sloppy code such as `fetch = require("node-fetch")` assigns to the real global object. */
function guardBuiltInGlobals(): void {
  const saved = BUILT_IN_GLOBALS.map((key) => [key, Object.getOwnPropertyDescriptor(mainGlobal, key)] as const);
  state.restorers.set(saved, () => {
    for (const [key, descriptor] of saved) {
      if (descriptor !== undefined) Reflect.defineProperty(mainGlobal, key, descriptor);
    }
  });
}

/** Otherwise `Object.defineProperty(BigInt.prototype, "toJSON", …)` could be neither repeated nor undone. */
function keepPatchesConfigurable(): void {
  const isPatch = (object: object): boolean => state.restorers.has(object) && state.processes.has(ownerOfContext()!);
  const relax = (object: object, key: PropertyKey, descriptor: PropertyDescriptor): PropertyDescriptor =>
    Object.getOwnPropertyDescriptor(object, key)?.configurable === false
      ? descriptor
      : { ...descriptor, configurable: true };
  for (const owner of [mainGlobal.Object, mainGlobal.Reflect]) {
    replace(owner, "defineProperty", {
      apply: (target, _, [object, key, descriptor]) =>
        target(object, key, isPatch(object) ? relax(object, key, descriptor) : descriptor),
    });
  }
  replace(mainGlobal.Object, "defineProperties", {
    apply(target, _, [object, descriptors]) {
      if (!isPatch(object)) return target(object, descriptors);
      const entries = Reflect.ownKeys(descriptors).map((key) => [key, relax(object, key, descriptors[key])]);
      return target(object, Object.fromEntries(entries));
    },
  });
}
