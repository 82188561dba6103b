import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Metafile, Plugin } from "esbuild";

/** The directories of all npm packages that are part of any bundle. */
const bundled = new Set<string>();

/** Writes the licenses of bundled npm packages next to the bundles, as those licenses require. */
export const licenses: Plugin = {
  name: "licenses",
  setup(build) {
    build.onEnd(({ metafile, errors }) => {
      if (errors.length > 0 || metafile === undefined) return;
      for (const directory of packagesIn(metafile)) bundled.add(directory);
      mkdirSync("dist", { recursive: true });
      writeFileSync("dist/THIRD-PARTY-LICENSES.txt", [...bundled].sort().map(licenseIn).join("\n"));
    });
  },
};

/** Returns the directories of the npm packages in a bundle. */
function packagesIn({ inputs }: Metafile): string[] {
  return [...new Set(Object.keys(inputs).flatMap((file) => file.match(PACKAGE_DIR) ?? []))];
}

const PACKAGE_DIR = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;

function licenseIn(directory: string): string {
  const { name, version } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  const file = readdirSync(directory).find((one) => /^licen[cs]e(\.(md|txt))?$/i.test(one));
  if (file === undefined) throw new Error(`${name} is bundled, and its license was not found in ${directory}`);
  return `${name} ${version}\n\n${readFileSync(join(directory, file), "utf8")}`;
}
