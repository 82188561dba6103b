/** The module registry of one start of a process: `require`, `import` and `import()`, with fresh module state. */
import { dirname } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { mainGlobal } from "../sandbox/realms.ts";
import { outside } from "../sandbox/virtual-process.ts";
import type { CodeCache } from "./code-cache.ts";
import type { Binding, ModuleCode } from "./compile.ts";
import { copyOf, type Scope } from "./scope.ts";
import { THREAD_STREAM, ThreadStream } from "./thread-stream.ts";

type Namespace = Record<string | symbol, unknown>;

interface CommonJsModule {
  readonly filename: string;
  exports: unknown;
  loaded: boolean;
}

interface EsModule {
  readonly code: ModuleCode;
  readonly namespace: Namespace;
  readonly body: Generator | AsyncGenerator;
  isStarted: boolean;
  failure?: { readonly error: unknown };
}

const RealModule = mainGlobal.process.getBuiltinModule("node:module");
const { _nodeModulePaths: modulePathsOf } = RealModule as unknown as { _nodeModulePaths(directory: string): string[] };

export class Loader {
  readonly #cache: CodeCache;
  readonly #scope: Scope;
  readonly #entry: string;
  /** `require.cache` */
  readonly #commonJs: Record<string, CommonJsModule> = Object.create(null);
  readonly #modules = new Map<string, EsModule>();
  readonly #imports = new Map<string, Promise<Namespace>>();
  /** The namespaces of everything but ES modules. */
  readonly #facades = new Map<string, Namespace>();
  /** What `require("node:module")` returns. Path aliases replace its `_resolveFilename`. */
  readonly #moduleApi;

  constructor(cache: CodeCache, scope: Scope, entry: string) {
    this.#cache = cache;
    this.#scope = scope;
    this.#entry = entry;
    const api = Object.assign(
      function Module() {},
      { ...copyOf(RealModule) },
      {
        _cache: this.#commonJs,
        _resolveFilename: (
          request: string,
          parent: { filename: string },
          _?: boolean,
          options?: { paths?: string[] },
        ) => cache.resolve(request, parent.filename, "require", options?.paths),
        createRequire: (from: string | URL) =>
          this.#requireOf({ filename: String(from).startsWith("file:") ? fileURLToPath(String(from)) : String(from) }),
      },
    );
    this.#moduleApi = Object.assign(api, { Module: api });
  }

  /** Evaluates the entry point. Returns a promise if that is an ES module. */
  start(): unknown {
    return this.#isModule(this.#entry) ? this.#import(this.#entry) : void this.#require(this.#entry, null);
  }

  #isModule(file: string): boolean {
    return !file.startsWith("node:") && this.#cache.codeOf(file).format === "module";
  }

  #require(file: string, parent: object | null): unknown {
    if (file.startsWith("node:")) return file === "node:module" ? this.#moduleApi : this.#scope.builtIn(file);
    if (file in this.#commonJs) return this.#commonJs[file]!.exports;
    if (THREAD_STREAM.test(file)) return ThreadStream;
    const code = this.#cache.codeOf(file);
    if (code.format === "module") return this.#requireModule(file);
    // An addon cannot be loaded twice.
    if (code.format === "addon") return outside(() => RealModule.createRequire(file)(file));
    const path = dirname(file);
    const id = file === this.#entry ? "." : file;
    const module = { id, filename: file, path, paths: modulePathsOf(path), parent, children: [], loaded: false };
    const created = Object.assign(module, {
      exports: code.format === "json" ? mainGlobal.JSON.parse(code.text) : new mainGlobal.Object(),
    });
    this.#commonJs[file] = created;
    if (file === this.#entry) this.#scope.process.mainModule = created;
    const require = this.#requireOf(created);
    Object.assign(created, { require });
    try {
      const body = code.format === "commonjs" ? code.create(...this.#scope.globals, this.#importOf(file)) : null;
      body?.call(created.exports, created.exports, require, created, file, path);
    } catch (error) {
      delete this.#commonJs[file];
      throw error;
    }
    created.loaded = true;
    return created.exports;
  }

  #requireOf(module: { readonly filename: string }): (request: string) => unknown {
    const locate = (request: string, options?: { paths?: string[] }): string =>
      this.#moduleApi._resolveFilename(request, module, false, options);
    const resolve = (request: string, options?: { paths?: string[] }) =>
      RealModule.isBuiltin(request) ? request : locate(request, options);
    return Object.assign((request: string) => this.#require(locate(request), module), {
      resolve: Object.assign(resolve, { paths: () => modulePathsOf(dirname(module.filename)) }),
      main: this.#commonJs[this.#entry],
      cache: this.#commonJs,
      extensions: { ".js": () => {}, ".json": () => {}, ".node": () => {} },
    });
  }

  #requireModule(file: string): Namespace {
    const { namespace } = this.#link(file);
    if (!this.#evaluate(file).next().done) {
      const error = new mainGlobal.Error(`require() cannot load ${file}, because it uses top-level await`);
      throw Object.assign(error, { code: "ERR_REQUIRE_ASYNC_MODULE" });
    }
    // As in Node.js, for code that was compiled from `import`.
    if ("default" in namespace && !("__esModule" in namespace))
      Object.defineProperty(namespace, "__esModule", { value: true });
    return namespace;
  }

  #importOf(file: string): (specifier: unknown) => Promise<Namespace> {
    const resolve = (specifier: unknown) => this.#cache.resolve(String(specifier), file, "import");
    const meta = {
      url: pathToFileURL(file).href,
      filename: file,
      dirname: dirname(file),
      main: file === this.#entry,
      resolve: (specifier: string) =>
        RealModule.isBuiltin(specifier) ? resolve(specifier) : pathToFileURL(resolve(specifier)).href,
    };
    // The importing module must finish its own evaluation first.
    const load = (specifier: unknown) => Promise.resolve().then(() => this.#import(resolve(specifier)));
    return Object.assign(load, { meta });
  }

  #import(file: string): Promise<Namespace> {
    const run = async () => {
      if (this.#isModule(file)) this.#link(file);
      for (const pending of this.#evaluate(file)) await pending;
      return this.#namespaceOf(file);
    };
    if (!this.#imports.has(file)) this.#imports.set(file, run());
    return this.#imports.get(file)!;
  }

  /** Creates an ES module and those that it imports, so that their functions can be called in a cycle. */
  #link(file: string): EsModule {
    const known = this.#modules.get(file);
    if (known !== undefined) return known;
    const code = this.#cache.codeOf(file) as ModuleCode;
    const namespace: Namespace = Object.create(null, { [Symbol.toStringTag]: { value: "Module" } });
    const imports: Namespace = Object.create(null);
    const bind = (target: Namespace, { name, specifier, imported }: Binding): void => {
      const source = this.#cache.resolve(specifier, file, "import");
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

  /** Yields a promise for each top-level `await`. An ES module must be linked. */
  *#evaluate(file: string): Generator<Promise<unknown>> {
    const module = this.#modules.get(file);
    if (module === undefined) return void this.#require(file, null);
    if (module.failure !== undefined) throw module.failure.error;
    if (module.isStarted) return;
    module.isStarted = true;
    try {
      for (const source of this.#resolveAll(module.code.specifiers, file)) yield* this.#evaluate(source);
      for (const source of this.#resolveAll(module.code.stars, file)) this.#exportAll(source, module.namespace);
      const result = module.body.next();
      if ("then" in result) yield result;
    } catch (error) {
      module.failure = { error };
      throw error;
    }
  }

  #resolveAll(specifiers: readonly string[], parent: string): string[] {
    return specifiers.map((specifier) => this.#cache.resolve(specifier, parent, "import"));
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
