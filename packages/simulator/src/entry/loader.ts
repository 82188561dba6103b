/** The module registry of one start of a process: `require`, `import` and `import()`, with fresh module state. */
import { dirname, resolve as resolvePath } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { filesOf, type ProcessFiles } from "../sandbox/process-files.ts";
import { mainGlobal } from "../sandbox/realms.ts";
import { outside } from "../sandbox/virtual-process.ts";
import type { Code, CodeCache } from "./code-cache.ts";
import {
  type CommonJsModule,
  createModule,
  createModuleApi,
  createRequire,
  customExtensionOf,
  type ModuleApi,
} from "./commonjs.ts";
import { type Binding, type CommonJsCode, compileCommonJs, type ModuleCode } from "./compile.ts";
import { compilersFor } from "./runtime-code.ts";
import type { Scope } from "./scope.ts";
import { THREAD_STREAM, ThreadStream } from "./thread-stream.ts";

type Namespace = Record<string | symbol, unknown>;

interface EsModule {
  readonly code: ModuleCode;
  readonly namespace: Namespace;
  readonly body: Generator | AsyncGenerator;
  isStarted: boolean;
  /** Set while it waits for its own top-level `await`, or for that of a module that it imports. */
  pending?: Promise<unknown> | undefined;
  failure?: { readonly error: unknown };
}

const { createRequire: createRealRequire, isBuiltin } = mainGlobal.process.getBuiltinModule("node:module");
const SUFFIXES = ["", ".js", ".json", "/index.js"];

export class Loader {
  readonly #cache: CodeCache;
  readonly #scope: Scope;
  readonly #files: ProcessFiles;
  readonly #entry: string;
  readonly #modules = new Map<string, EsModule>();
  readonly #imports = new Map<string, Promise<Namespace>>();
  /** The namespaces of everything but ES modules. */
  readonly #facades = new Map<string, Namespace>();
  /** What `require("node:module")` returns. */
  readonly #moduleApi: ModuleApi;

  constructor(cache: CodeCache, scope: Scope, entry: string) {
    this.#cache = cache;
    this.#scope = scope;
    this.#files = filesOf(scope.owner);
    this.#entry = entry;
    this.#moduleApi = createModuleApi({
      owner: scope.owner,
      entry,
      resolve: (request, parent, paths) => this.#resolve(request, parent, "require", paths),
      load: (file, parent) => this.#require(file, parent),
      compile: (module, source, file = "") =>
        this.#run(
          module,
          outside(() => compileCommonJs(source, file)),
          file,
        ),
    });
    scope.process.getBuiltinModule = (name: string): unknown =>
      isBuiltin(name) ? this.#require(this.#resolve(name, entry, "require"), null) : undefined;
  }

  /** Evaluates the preloaded files and the entry point. Returns a promise if that is an ES module. */
  start(preloaded: readonly string[]): unknown {
    for (const file of preloaded) this.#require(file, null);
    return this.#isModule(this.#entry) ? this.#import(this.#entry) : void this.#require(this.#entry, null);
  }

  /** Also finds the files that the process has written. */
  #resolve(specifier: string, parent: string, how: "require" | "import", paths?: string[]): string {
    try {
      return this.#cache.resolve(specifier, parent, how, paths);
    } catch (error) {
      if (!/^([./]|file:)/.test(specifier)) throw error;
      const path = specifier.startsWith("file:") ? fileURLToPath(specifier) : resolvePath(dirname(parent), specifier);
      const candidates = how === "require" ? SUFFIXES.map((suffix) => path + suffix) : [path];
      const written = candidates.find((file) => this.#files.textInMemory(file) !== null);
      if (written === undefined) throw error;
      return written;
    }
  }

  #codeOf(file: string): Code {
    return this.#cache.codeOf(file, this.#files.textInMemory(file));
  }

  #isModule(file: string): boolean {
    return this.#modules.has(file) || (!file.startsWith("node:") && this.#codeOf(file).format === "module");
  }

  #require(file: string, parent: CommonJsModule | null): unknown {
    if (file.startsWith("node:")) return file === "node:module" ? this.#moduleApi : this.#scope.builtIn(file);
    const { _cache: loaded } = this.#moduleApi;
    if (file in loaded) return loaded[file]!.exports;
    if (THREAD_STREAM.test(file)) return ThreadStream;
    const extension = customExtensionOf(this.#moduleApi, file);
    const code = extension === undefined ? this.#codeOf(file) : null;
    if (code?.format === "module") return this.#requireModule(file);
    // An addon cannot be loaded twice.
    if (code?.format === "addon") return outside(() => createRealRequire(file)(file));
    const module = createModule(this.#moduleApi, file, parent);
    if (code?.format === "json") module.exports = mainGlobal.JSON.parse(code.text);
    loaded[file] = module;
    if (file === this.#entry) this.#scope.process.mainModule = Object.assign(module, { id: "." });
    try {
      if (code?.format === "commonjs") this.#run(module, code, file);
      else extension?.(module, file);
    } catch (error) {
      delete loaded[file];
      throw error;
    }
    module.loaded = true;
    return module.exports;
  }

  #run(module: CommonJsModule, code: CommonJsCode, file: string): unknown {
    const require = createRequire(this.#moduleApi, module, this.#entry);
    const body = code.create(...this.#scope.globals, this.#importOf(file));
    return body.call(module.exports, module.exports, require, module, file, dirname(file));
  }

  #requireModule(file: string): Namespace {
    const { namespace } = this.#link(file);
    if (this.#evaluate(file) !== undefined) {
      const error = new mainGlobal.Error(`require() cannot load ${file}, because it uses top-level await`);
      throw Object.assign(error, { code: "ERR_REQUIRE_ASYNC_MODULE" });
    }
    // As in Node.js, for code that was compiled from `import`.
    if ("default" in namespace && !("__esModule" in namespace))
      Object.defineProperty(namespace, "__esModule", { value: true });
    return namespace;
  }

  #importOf(file: string): (specifier: unknown) => Promise<Namespace> {
    const resolve = (specifier: unknown) => this.#resolve(String(specifier), file, "import");
    const meta = {
      url: pathToFileURL(file).href,
      filename: file,
      dirname: dirname(file),
      main: file === this.#entry,
      resolve: (specifier: string) =>
        isBuiltin(specifier) ? resolve(specifier) : pathToFileURL(resolve(specifier)).href,
    };
    // The importing module must finish its own evaluation first.
    const load = (specifier: unknown) => Promise.resolve().then(() => this.#import(resolve(specifier)));
    return Object.assign(load, { meta }, compilersFor(file, [...this.#scope.globals, load]));
  }

  #import(file: string): Promise<Namespace> {
    const run = async () => {
      if (this.#isModule(file)) this.#link(file);
      // An asynchronous body reaches its first `yield` in a microtask. Only then does `next()` resume it at once.
      await undefined;
      await this.#evaluate(file);
      return this.#namespaceOf(file);
    };
    return this.#imports.getOrInsertComputed(file, run);
  }

  /** Creates an ES module and those that it imports, so that their functions can be called in a cycle. */
  #link(file: string): EsModule {
    const known = this.#modules.get(file);
    if (known !== undefined) return known;
    const code = this.#codeOf(file) as ModuleCode;
    const namespace: Namespace = Object.create(null, { [Symbol.toStringTag]: { value: "Module" } });
    const imports: Namespace = Object.create(null);
    const bind = (target: Namespace, { name, specifier, imported }: Binding): void => {
      const source = this.#resolve(specifier, file, "import");
      if (imported !== null && !this.#mayExport(source, imported)) {
        const message = `The requested module '${specifier}' does not provide an export named '${imported}'`;
        throw new mainGlobal.SyntaxError(`${message}, which ${file} imports`);
      }
      addGetter(target, name, () => (imported === null ? this.#namespaceOf(source) : this.#exportOf(source, imported)));
    };
    for (const binding of code.imports) bind(imports, binding);
    for (const binding of code.reexports) bind(namespace, binding);
    const body = code.create(...this.#scope.globals, this.#importOf(file))(imports)((getters) => {
      for (const [name, get] of Object.entries(getters)) addGetter(namespace, name, get);
    });
    void body.next();
    const module: EsModule = { code, namespace, body, isStarted: false };
    this.#modules.set(file, module);
    for (const source of this.#resolveAll(code.specifiers, file)) if (this.#isModule(source)) this.#link(source);
    for (const source of this.#resolveAll(code.stars, file))
      if (this.#isModule(source)) this.#exportAll(source, namespace);
    return module;
  }

  /** The exports of a CommonJS module are unknown until it has run. */
  #mayExport(file: string, name: string, visited = new Set<string>()): boolean {
    if (file.startsWith("node:")) return name === "default" || name in Object(this.#require(file, null));
    const code = this.#codeOf(file);
    if (code.format !== "module") return code.format !== "json" || name === "default";
    if (code.exported.has(name)) return true;
    if (name === "default" || visited.has(file)) return false;
    visited.add(file);
    return this.#resolveAll(code.stars, file).some((source) => this.#mayExport(source, name, visited));
  }

  /**
   * Returns a promise if the module waits for a top-level `await`. Its siblings do not wait for it. A module that is
   * reached again through a cycle has no promise yet, so it is not awaited. An ES module must be linked.
   */
  #evaluate(file: string): Promise<unknown> | undefined {
    const module = this.#modules.get(file);
    if (module === undefined) return void this.#require(file, null);
    if (module.failure !== undefined) throw module.failure.error;
    if (module.isStarted) return module.pending;
    module.isStarted = true;
    const runBody = (): Promise<unknown> | undefined => {
      for (const source of this.#resolveAll(module.code.stars, file)) this.#exportAll(source, module.namespace);
      const result = module.body.next();
      return "then" in result ? result : undefined;
    };
    try {
      const waits = this.#resolveAll(module.code.specifiers, file).flatMap((source) => this.#evaluate(source) ?? []);
      module.pending = waits.length > 0 ? Promise.all(waits).then(runBody) : runBody();
    } catch (error) {
      module.failure = { error };
      throw error;
    }
    module.pending?.then(
      () => Object.assign(module, { pending: undefined }),
      (error) => Object.assign(module, { failure: { error } }),
    );
    return module.pending;
  }

  #resolveAll(specifiers: readonly string[], parent: string): string[] {
    return specifiers.map((specifier) => this.#resolve(specifier, parent, "import"));
  }

  #exportAll(source: string, target: Namespace): void {
    const namespace = this.#namespaceOf(source);
    for (const name of Object.keys(namespace)) {
      if (name !== "default" && !(name in target)) addGetter(target, name, () => namespace[name]);
    }
  }

  #exportOf(file: string, name: string): unknown {
    const module = this.#modules.get(file);
    if (module !== undefined) return module.namespace[name];
    const exports = this.#require(file, null);
    return name === "default" ? exports : Object(exports)[name];
  }

  #namespaceOf(file: string): Namespace {
    const known = this.#modules.get(file)?.namespace ?? this.#facades.get(file);
    if (known !== undefined) return known;
    const facade: Namespace = Object.create(null);
    for (const name of new Set(["default", ...Object.keys(Object(this.#require(file, null)))])) {
      addGetter(facade, name, () => this.#exportOf(file, name));
    }
    this.#facades.set(file, facade);
    return facade;
  }
}

function addGetter(target: Namespace, name: string, get: () => unknown): void {
  Object.defineProperty(target, name, { get, enumerable: true });
}
