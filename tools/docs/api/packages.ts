/** Lists the published packages and the exports that their pages cover. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { publicPackages, readManifest } from "../../release/public-packages.ts";

export interface EntryPoint {
  /** The import specifier, such as `@chronik/wal/node`. */
  readonly specifier: string;
  readonly file: string;
  readonly exports: readonly { readonly name: string; readonly isTypeOnly: boolean }[];
}

export interface Package {
  readonly name: string;
  readonly description: string;
  readonly directory: string;
  /** The path of its page. */
  readonly page: string;
  readonly entryPoints: readonly EntryPoint[];
}

/** The links of the pages are relative to this directory. It exists only on the site. */
export const PAGES_DIRECTORY: string = join(import.meta.dirname, "../../../docs/reference/api");

export const PACKAGES: readonly Package[] = publicPackages().map(readPackage);

/** Takes the supported exports from `api-surface.txt`, which `npm run surface` keeps up to date. */
function readPackage(directory: string): Package {
  const { name, description, exports } = readManifest(directory);
  const sections = readFileSync(join(directory, "api-surface.txt"), "utf8").split(/^\[/m).slice(1);
  const entryPoints = sections.map((section): EntryPoint => {
    const specifier = section.slice(0, section.indexOf("]"));
    return {
      specifier,
      file: join(directory, exports[specifier.replace(name, ".")]!.source),
      exports: Array.from(section.matchAll(/^(\w+): (\w+)$/gm), ([, name, kind]) => ({
        name: name!,
        isTypeOnly: kind === "type",
      })),
    };
  });
  return { name, description, directory, entryPoints, page: join(PAGES_DIRECTORY, `${name.split("/")[1]}.md`) };
}
