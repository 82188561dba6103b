import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build, type Plugin } from "esbuild";
import { type InjectedBug, injectBug } from "./inject-bug.ts";

/** A program and all its sources, bundled into one JavaScript file. */
export interface Bundle {
  readonly file: string;
  remove(): void;
}

export interface BundleOptions {
  /** A bug to inject. It exists only in the bundle. */
  readonly bug?: InjectedBug | undefined;
  /**
   * Makes private members public by renaming `#name` to `private_name`. This exposes the whole state to the model
   * checker and is about 10% faster.
   */
  readonly openFields?: boolean;
}

/**
 * Bundles a program with the current sources of all packages that it uses. Workers start from the bundle without
 * compiling, and all run the same code even if the sources are edited during a run.
 *
 * @param program The entry point.
 * @throws {Error} if the bug does not match its source.
 */
export async function bundle(program: string, options: BundleOptions = {}): Promise<Bundle> {
  const directory = mkdtempSync(join(tmpdir(), "chronik-bundle-"));
  const remove = () => rmSync(directory, { recursive: true, force: true });
  const file = join(directory, "program.mjs");
  try {
    await build({
      entryPoints: [program],
      outfile: file,
      bundle: true,
      format: "esm",
      platform: "node",
      target: "node26",
      conditions: ["source"],
      sourcemap: "inline",
      sourcesContent: false,
      plugins: editing(options),
      logLevel: "silent",
    });
  } catch (error) {
    remove();
    throw error;
  }
  return { file, remove };
}

function editing({ bug, openFields = false }: BundleOptions): Plugin[] {
  if (bug === undefined && !openFields) return [];
  const mutated = bug === undefined ? new Map<string, string>() : injectBug(bug);
  const edit = (path: string): string => {
    const text = mutated.get(path) ?? readFileSync(path, "utf8");
    return openFields ? text.replace(PRIVATE_NAME, "private_$1") : text;
  };
  const setup: Plugin["setup"] = ({ onLoad }) => {
    onLoad({ filter: /\.ts$/ }, ({ path }) => ({ contents: edit(path), loader: "ts" }));
  };
  return [{ name: "edited sources", setup }];
}

/** Also matches in strings and comments, which is harmless. */
const PRIVATE_NAME = /#([a-z]\w*)/g;
