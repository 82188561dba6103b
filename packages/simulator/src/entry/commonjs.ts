/** The `node:module` of one start. Instrumentation and path aliases patch it, so `require` goes through its methods. */
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { mainGlobal } from "../sandbox/realms.ts";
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
}

interface ResolveOptions {
  readonly paths?: string[];
}

export interface ModuleApi {
  new (id: string, parent?: CommonJsModule | null): CommonJsModule;
  /** `require.cache` */
  readonly _cache: Record<string, CommonJsModule>;
  _load(request: string, parent: CommonJsModule): unknown;
  _resolveFilename(request: string, parent: CommonJsModule, isMain?: boolean, options?: ResolveOptions): string;
  _nodeModulePaths(directory: string): string[];
}

interface Registry {
  readonly entry: string;
  resolve(request: string, parent: string, paths?: string[]): string;
  load(file: string, parent: CommonJsModule): unknown;
}

const RealModule = mainGlobal.process.getBuiltinModule("node:module");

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
  const api = Object.assign(Module, copyOf(RealModule), {
    Module,
    _cache: Object.create(null),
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
    extensions: { ".js": () => {}, ".json": () => {}, ".node": () => {} },
  });
}

/** Also searches the directories that the service has added to `module.paths`. */
function resolveFrom(registry: Registry, request: string, parent: CommonJsModule, options?: ResolveOptions): string {
  try {
    return registry.resolve(request, parent.filename, options?.paths);
  } catch (error) {
    const directories = /^[./]/.test(request) ? [] : (parent.paths ?? []);
    for (const directory of directories.filter((each) => !each.endsWith("node_modules"))) {
      try {
        return registry.resolve(join(directory, request), parent.filename);
      } catch {
        // The first error names the request.
      }
    }
    throw error;
  }
}
