/** Resolves and compiles each module once per simulation. Its methods run outside the simulated processes. */
import { dirname, extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { loadLibrary } from "../sandbox/libraries.ts";
import { mainGlobal } from "../sandbox/realms.ts";
import { outside } from "../sandbox/virtual-process.ts";
import { type CommonJsCode, compileCommonJs, compileModule, type ModuleCode } from "./compile.ts";

export type Code =
  CommonJsCode | ModuleCode | { readonly format: "json"; readonly text: string } | { readonly format: "addon" };

const fs = mainGlobal.process.getBuiltinModule("node:fs");
const { createRequire, isBuiltin } = mainGlobal.process.getBuiltinModule("node:module");

/** The errors for which Node.js tries a file without a declared type again as an ES module. */
const MODULE_SYNTAX = /import|export|await is only valid/;

const COMPILE_FIRST =
  "Compile it with the service's build or, if it runs with tsx, with " +
  "`esbuild <entry> --bundle --platform=node --packages=external --outdir=dist` (and --format=esm for ES modules)";

export class CodeCache {
  /** Failures too, because libraries probe for optional dependencies at every start. */
  readonly #resolutions = new Map<string, string | Error>();
  readonly #code = new Map<string, Code>();
  readonly #types = new Map<string, string | undefined>();

  /** Returns the path of a file, or the name of a built-in module with the prefix `node:`. */
  resolve(specifier: string, parent: string, how: "require" | "import", paths?: string[]): string {
    if (isBuiltin(specifier)) return specifier.replace(/^(node:)?/, "node:");
    const key = `${how}\0${dirname(parent)}\0${specifier}\0${paths}`;
    const result = this.#resolutions.getOrInsertComputed(key, () =>
      outside(() => resolve(specifier, parent, how, paths)),
    );
    if (typeof result === "string") return result;
    // A copy, because the caller may change it.
    throw Object.assign(new mainGlobal.Error(result.message), result);
  }

  /** @param text Replaces the real file, for a process that has its own version. */
  codeOf(file: string, text: string | null = null): Code {
    if (text !== null) return outside(() => this.#compile(file, text));
    return this.#code.getOrInsertComputed(file, () => outside(() => this.#compile(file, null)));
  }

  #compile(file: string, own: string | null): Code {
    const extension = extname(file);
    if (extension === ".node") return { format: "addon" };
    if (/^\.[cm]?tsx?$/.test(extension)) throw new Error(`${file} is TypeScript. ${COMPILE_FIRST}`);
    const text = (own ?? fs.readFileSync(file, "utf8")).replace(/^\uFEFF/, "");
    if (extension === ".json") return { format: "json", text };
    const type = { ".mjs": "module", ".cjs": "commonjs" }[extension] ?? this.#typeIn(dirname(file));
    if (type === "module") return compileModule(text, file);
    try {
      return compileCommonJs(text, file);
    } catch (error) {
      if (type === undefined && MODULE_SYNTAX.test((error as Error).message)) return compileModule(text, file);
      throw error;
    }
  }

  #typeIn(directory: string): string | undefined {
    if (!this.#types.has(directory)) {
      const root = packageRootOf(directory);
      const manifest = root === null ? "{}" : fs.readFileSync(join(root, "package.json"), "utf8");
      this.#types.set(directory, JSON.parse(manifest.replace(/^\uFEFF/, "")).type);
    }
    return this.#types.get(directory);
  }
}

/** Returns the nearest directory that has a `package.json`. */
export function packageRootOf(directory: string): string | null {
  if (fs.existsSync(join(directory, "package.json"))) return directory;
  return dirname(directory) === directory ? null : packageRootOf(dirname(directory));
}

function resolve(specifier: string, parent: string, how: "require" | "import", paths?: string[]): string | Error {
  try {
    if (how === "require") return createRequire(parent).resolve(specifier, paths && { paths });
    const resolver = loadLibrary<typeof import("import-meta-resolve")>("import-meta-resolve");
    const url = resolver.moduleResolve(specifier, pathToFileURL(parent), new Set(["node", "import", "module-sync"]));
    return url.protocol === "node:" ? url.href : fileURLToPath(url);
  } catch (error) {
    return error as Error;
  }
}
