/**
 * The global state of one start of a process. Libraries keep state in `globalThis`, and patch `Reflect`, `process`,
 * `console` and built-in modules, so each start gets shallow copies of them. For classes and prototypes, see
 * `shared-objects.ts`.
 */
import { parseArgs } from "node:util";
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { outside, type VirtualProcess } from "../sandbox/virtual-process.ts";
import { SCOPED_GLOBALS } from "./compile.ts";
import { createEnvironment, loadEnvFile } from "./environment.ts";
import { createGlobal } from "./globals.ts";
import { scopeInstrumentation } from "./instrumentation.ts";
import { copyOf, define, type Properties } from "./properties.ts";
import { guardModule, guardSharedObjects } from "./shared-objects.ts";

export interface ScopeOptions {
  readonly env: Readonly<Record<string, string>>;
  readonly argv: readonly string[];
}

/** The exports that may also be modules, as `fs.promises` is `node:fs/promises`. */
const SUBMODULES = ["posix", "promises", "types", "win32"];

const { isBuiltin } = mainGlobal.process.getBuiltinModule("node:module");

const INITIAL_KEYS = sharedState("process keys", () => new Set(Reflect.ownKeys(mainGlobal.process)));

/** Omits what the test's libraries have added, but not the sandbox's replacements for inherited methods. */
function copyProcess(): Properties {
  const { process } = mainGlobal;
  const keys = Reflect.ownKeys(process).filter((key) => INITIAL_KEYS.has(key) || key in Object.getPrototypeOf(process));
  return copyOf(process, keys);
}

export class Scope {
  readonly owner: VirtualProcess;
  readonly process: Properties = copyProcess();
  /** The values of {@link SCOPED_GLOBALS}. */
  readonly globals: readonly unknown[];
  readonly #builtIns = new Map<string, unknown>();
  /** By original, because one module can have two names. */
  readonly #copies = new Map<object, Properties>();

  /** It must be called in a callback of the process. */
  constructor(owner: VirtualProcess, { env, argv }: ScopeOptions) {
    this.owner = owner;
    guardSharedObjects(owner);
    const variables = createEnvironment(owner, env);
    define(this.process, {
      env: variables,
      argv: [...argv],
      execArgv: [],
      send: undefined,
      versions: copyOf(mainGlobal.process.versions),
      release: copyOf(mainGlobal.process.release),
      loadEnvFile: (path?: string | URL) => loadEnvFile(variables, path),
      // Its settings would make the real process write reports.
      report: copyOf(mainGlobal.process.report),
    });
    Object.defineProperty(this.process, "exitCode", {
      get: () => mainGlobal.process.exitCode,
      set: (exitCode) => Object.assign(mainGlobal.process, { exitCode }),
      configurable: true,
    });
    const console = copyOf(mainGlobal.console);
    const global = createGlobal(owner, { process: this.process, console });
    this.globals = SCOPED_GLOBALS.map((name) => global[name]);
    this.#builtIns.set("node:process", this.process).set("node:console", console);
  }

  /** @param name Has the prefix `node:`. */
  builtIn(name: string): unknown {
    if (!this.#builtIns.has(name)) {
      const module = outside(() => mainGlobal.process.getBuiltinModule(name))!;
      guardModule(name, module);
      this.#builtIns.set(name, typeof module === "function" ? module : this.#copyModule(name, module));
    }
    return this.#builtIns.get(name);
  }

  #copyModule(name: string, module: object): Properties {
    if (this.#copies.has(module)) return this.#copies.get(module)!;
    const copy = copyOf(module);
    this.#copies.set(module, copy);
    for (const key of SUBMODULES.filter((each) => each in copy)) {
      const submodule = `${name.split("/")[0]}/${key}`;
      const set = (value: unknown) => define(copy, { [key]: value });
      if (isBuiltin(submodule)) Object.defineProperty(copy, key, { get: () => this.builtIn(submodule), set });
    }
    scopeInstrumentation(this.owner, name, copy);
    if (name === "node:util") {
      const args = (): string[] => (this.process.argv as string[]).slice(2);
      define(copy, {
        parseArgs: (config?: { args?: string[] }) => parseArgs({ ...config, args: config?.args ?? args() }),
      });
    }
    return copy;
  }
}
