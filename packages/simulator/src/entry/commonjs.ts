/** The `node:module` of one start. Instrumentation and path aliases patch it, so `require` goes through its methods. */
import { dirname, extname, isAbsolute, join, resolve as resolvePath } from "node:path";
import { fileURLToPath } from "node:url";
import { mainGlobal } from "../sandbox/realms.ts";
import type { VirtualProcess } from "../sandbox/virtual-process.ts";
import { copyOf } from "./properties.ts";

export interface CommonJsModule {
  id: string;
  filename: string;
  path: string;
  paths: string[];
  exports: unknown;
  loaded: boolean;
  parent: CommonJsModule | null;
  children: CommonJsModule[];
  require(request: string): unknown;
  _compile(source: string, file: string): unknown;
}

type Extension = (module: CommonJsModule, file: string) => unknown;

interface ResolveOptions {
  readonly paths?: string[];
}

export interface ModuleApi {
  new (id: string, parent?: CommonJsModule | null): CommonJsModule;
  /** `require.cache` */
  readonly _cache: Record<string, CommonJsModule>;
  /** `require.extensions` */
  readonly _extensions: Record<string, Extension>;
  _load(request: string, parent: CommonJsModule): unknown;
  _resolveFilename(request: string, parent: CommonJsModule, isMain?: boolean, options?: ResolveOptions): string;
  _nodeModulePaths(directory: string): string[];
}

interface Registry {
  readonly owner: VirtualProcess;
  readonly entry: string;
  resolve(request: string, parent: string, paths?: string[]): string;
  load(file: string, parent: CommonJsModule): unknown;
  compile(module: CommonJsModule, source: string, file: string): unknown;
}

const RealModule = mainGlobal.process.getBuiltinModule("node:module");
const fs = mainGlobal.process.getBuiltinModule("node:fs");

const EXTENSIONS: Readonly<Record<string, Extension>> = {
  ".js": (module, file) => module._compile(fs.readFileSync(file, "utf8"), file),
  ".json": (module, file) => Object.assign(module, { exports: mainGlobal.JSON.parse(fs.readFileSync(file, "utf8")) }),
  ".node": (module, file) => Object.assign(module, { exports: module.require(file) }),
};

const USE_NO_HOOKS =
  "Module customization hooks are not simulated. Compile the service first if the hook is a compiler, " +
  "or turn off the instrumentation that registers it.";

export function createModuleApi(registry: Registry): ModuleApi {
  function Module(this: CommonJsModule, id = "", parent: CommonJsModule | null = null): void {
    const path = dirname(id);
    const exports = new mainGlobal.Object();
    Object.assign(this, { id, filename: id, path, paths: [], exports, loaded: false, parent, children: [] });
    parent?.children?.push(this);
  }
  Module.prototype.require = function (this: CommonJsModule, request: string): unknown {
    return api._load(request, this);
  };
  Module.prototype._compile = function (this: CommonJsModule, source: string, file: string): unknown {
    return registry.compile(this, source, file);
  };
  Module.prototype.load = function (this: CommonJsModule, file: string): void {
    Object.assign(this, { filename: file, paths: api._nodeModulePaths(dirname(file)) });
    (api._extensions[extname(file)] ?? api._extensions[".js"]!)(this, file);
    this.loaded = true;
  };
  const reject = (name: string) => () => {
    throw registry.owner.escape(`called module.${name}()`, USE_NO_HOOKS);
  };
  const api = Object.assign(Module, copyOf(RealModule), {
    Module,
    _cache: Object.create(null),
    _extensions: Object.assign(Object.create(null), EXTENSIONS),
    _pathCache: Object.create(null),
    globalPaths: [...Reflect.get(RealModule, "globalPaths")],
    builtinModules: [...RealModule.builtinModules],
    register: reject("register"),
    ...("registerHooks" in RealModule && { registerHooks: reject("registerHooks") }),
    // Imports of built-in modules already follow the exports.
    syncBuiltinESMExports() {},
    _load: (request: string, parent: CommonJsModule) => registry.load(api._resolveFilename(request, parent), parent),
    _resolveFilename: (request: string, parent: CommonJsModule, _?: boolean, options?: ResolveOptions) =>
      resolveFrom(registry, request, parent, options),
    createRequire(from: string | URL): unknown {
      const file = String(from).startsWith("file:") ? fileURLToPath(String(from)) : String(from);
      return createRequire(api, createModule(api, file, null), registry.entry);
    },
    // It would write to the real disk. The status means that it is disabled.
    enableCompileCache: () => ({ status: 3 }),
  }) as unknown as ModuleApi;
  return api;
}

/** Returns the function that the service has put into `require.extensions` for a data file, such as `.sql`. */
export function customExtensionOf(api: ModuleApi, file: string): Extension | undefined {
  // A hook for source code is a compiler, which would run again at every start.
  return /\.([cm]?[jt]sx?|json|node)$/.test(file) ? undefined : api._extensions[extname(file)];
}

export function createModule(api: ModuleApi, file: string, parent: CommonJsModule | null): CommonJsModule {
  return Object.assign(new api(file, parent), { paths: api._nodeModulePaths(dirname(file)) });
}

export function createRequire(api: ModuleApi, module: CommonJsModule, entry: string): (request: string) => unknown {
  const resolve = (request: string, options?: ResolveOptions): string =>
    RealModule.isBuiltin(request) ? request : api._resolveFilename(request, module, false, options);
  return Object.assign((request: string) => module.require(request), {
    resolve: Object.assign(resolve, { paths: () => module.paths }),
    main: api._cache[entry],
    cache: api._cache,
    extensions: api._extensions,
  });
}

/** Also searches the directories that the service has added to `module.paths`. */
function resolveFrom(registry: Registry, request: string, parent: CommonJsModule, options?: ResolveOptions): string {
  // A module that was compiled from text has no file, and resolves from the working directory.
  const from = isAbsolute(parent?.filename ?? "") ? parent.filename : resolvePath("module");
  try {
    return registry.resolve(request, from, options?.paths);
  } catch (error) {
    const directories = /^[./]/.test(request) ? [] : (parent?.paths ?? []);
    for (const directory of directories.filter((each) => !each.endsWith("node_modules"))) {
      try {
        return registry.resolve(join(directory, request), from);
      } catch {
        // The first error names the request.
      }
    }
    throw error;
  }
}
