/**
 * The global state of one start of a process. Libraries keep state in `globalThis`, and patch `Reflect`, `process`,
 * `console` and built-in modules, so each start gets shallow copies of them. Classes and prototypes remain shared.
 */
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { outside, ownerOfContext, type VirtualProcess } from "../sandbox/virtual-process.ts";
import { SCOPED_GLOBALS } from "./compile.ts";

type Properties = Record<PropertyKey, unknown>;

export interface ScopeOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly argv: readonly string[];
}

const shared = sharedState("scoped globals", () => ({
  byProcess: new WeakMap<VirtualProcess, Properties>(),
  /** The names that the real global object forwards to the calling process. */
  forwarded: new Set<PropertyKey>(),
}));

export class Scope {
  readonly process: Properties;
  /** The values of {@link SCOPED_GLOBALS}. */
  readonly globals: readonly unknown[];
  readonly #builtIns = new Map<string, unknown>();

  constructor(owner: VirtualProcess, { env, argv }: ScopeOptions) {
    const own = copyOf(mainGlobal, shared.forwarded);
    const global = new Proxy(own, {
      defineProperty(target, key, descriptor) {
        if (typeof key === "string") forward(key);
        return Reflect.defineProperty(target, key, descriptor);
      },
    });
    const variables = new Proxy({ ...env }, { set: (target, key, value) => Reflect.set(target, key, `${value}`) });
    this.process = copyOf(mainGlobal.process);
    define(this.process, { env: variables, argv: [...argv], execArgv: [], send: undefined });
    Object.defineProperty(this.process, "exitCode", {
      get: () => mainGlobal.process.exitCode,
      set: (exitCode) => Object.assign(mainGlobal.process, { exitCode }),
    });
    const console = copyOf(mainGlobal.console);
    define(own, { global, globalThis: global, process: this.process, console, Reflect: copyOf(mainGlobal.Reflect) });
    shared.byProcess.set(owner, own);
    this.globals = SCOPED_GLOBALS.map((name) => own[name]);
    this.#builtIns.set("node:process", this.process).set("node:console", console);
  }

  /** @param name Has the prefix `node:`. */
  builtIn(name: string): unknown {
    if (!this.#builtIns.has(name)) {
      const module = outside(() => mainGlobal.process.getBuiltinModule(name))!;
      this.#builtIns.set(name, typeof module === "function" ? module : copyOf(module));
    }
    return this.#builtIns.get(name);
  }
}

/** Copies the properties of an object. A getter still reads the original, until the copy's property is assigned. */
export function copyOf(original: object, omitted?: ReadonlySet<PropertyKey>): Properties {
  const copy: Properties = Object.create(Object.getPrototypeOf(original));
  for (const key of Reflect.ownKeys(original)) {
    if (omitted?.has(key)) continue;
    const { enumerable = false, get, value } = Object.getOwnPropertyDescriptor(original, key)!;
    const set = (assigned: unknown) => define(copy, { [key]: assigned });
    const access = get ? { get: () => Reflect.get(original, key), set } : { value, writable: true };
    Object.defineProperty(copy, key, { ...access, enumerable, configurable: true });
  }
  return copy;
}

function define(target: object, values: Properties): void {
  Object.defineProperties(target, Object.getOwnPropertyDescriptors(values));
}

/** Makes a name that a process adds to its `globalThis` readable without that prefix, in that process only. */
function forward(name: string): void {
  if (name in mainGlobal) return;
  const ownGlobals = () => shared.byProcess.get(ownerOfContext()!);
  shared.forwarded.add(name);
  Object.defineProperty(mainGlobal, name, {
    configurable: true,
    get: () => ownGlobals()?.[name],
    set(value) {
      if (ownGlobals() === undefined) shared.forwarded.delete(name);
      define(ownGlobals() ?? mainGlobal, { [name]: value });
    },
  });
}
