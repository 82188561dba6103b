/**
 * Undoes patches to the built-in classes, prototypes and instances, which cannot be copied for each start. Processes that
 * are alive at the same time share them, and they are restored when the last one ends, so no patch reaches the next run.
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

/** The objects that are deeper in a module than its exports, or behind a getter. */
const NESTED: Readonly<Record<string, (module: Properties) => readonly unknown[]>> = {
  "node:util": ({ inspect }) => ["defaultOptions", "colors", "styles"].map((key) => Object(inspect)[key]),
  "node:stream": ({ promises }) => [promises],
  "node:crypto": ({ webcrypto, subtle }) => [webcrypto, subtle],
  "node:http": ({ globalAgent }) => [globalAgent, Object(globalAgent).options],
  "node:https": ({ globalAgent }) => [globalAgent, Object(globalAgent).options],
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
    const { hrtime, memoryUsage, stdout, stderr } = mainGlobal.process;
    for (const object of [hrtime, memoryUsage, stdout, stderr, mainGlobal.performance]) guardNested(object);
    for (const stream of [stdout, stderr]) scopeWrite(stream);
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
  for (const key of Object.keys(module).filter((each) => /^[a-z]/.test(each))) {
    const { value } = Object.getOwnPropertyDescriptor(module, key)!;
    // Such as `fs.realpath`, which has `native`.
    if (typeof value === "function" && Object.keys(value).length > 0) guard(value);
  }
  for (const object of NESTED[name]?.(module as Properties) ?? []) guardNested(object);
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

/** Restores only the methods of an instance, because its other properties are state that the test also changes. */
function guardNested(object: unknown): void {
  if (Object(object) !== object) return;
  // Not by its prototype: a dictionary of Node.js, such as an agent's options, may inherit from an empty object.
  const type: unknown = Object.getPrototypeOf(object)?.constructor;
  const isInstance = typeof object !== "function" && type !== undefined && type !== mainGlobal.Object;
  guard(object as object, isInstance ? (key) => typeof Reflect.get(object as object, key) === "function" : undefined);
}

/** Gives each start its own `write`. Loggers wrap it, and after a restart the old wrapper would otherwise still run. */
function scopeWrite(stream: NodeJS.WriteStream): void {
  const byProcess = new WeakMap<VirtualProcess, unknown>();
  let shared: unknown = stream.write;
  Object.defineProperty(stream, "write", {
    configurable: true,
    get: () => byProcess.get(ownerOfContext()!) ?? shared,
    set(write) {
      if (state.processes.has(ownerOfContext()!)) byProcess.set(ownerOfContext()!, write);
      else shared = write;
    },
  });
}

function guard(object: object, isGuarded = (_: PropertyKey) => true): void {
  if (state.restorers.has(object)) return;
  const keys = () => Reflect.ownKeys(object).filter(isGuarded);
  const saved = new Map(keys().map((key) => [key, Object.getOwnPropertyDescriptor(object, key)!]));
  state.restorers.set(object, () => {
    for (const key of keys()) if (!saved.has(key)) Reflect.deleteProperty(object, key);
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
