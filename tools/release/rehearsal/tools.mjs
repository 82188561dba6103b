// Installs the registry, the Markdown parser and the Node.js versions that the check needs, and caches them.
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { command } from "../command.mjs";

const VERDACCIO = "6.8.0";
const MARKDOWN_IT = "14.3.3";
const NODES = { 20: "20.19.0", 22: "22.23.3", 24: "24.9.0" };

/** Returns the path of the registry package, a Markdown renderer, and the `bin` directory of each Node.js version. */
export function installTools() {
  const directory = join(root, "node_modules/.cache/release-check");
  const own = process.versions.node.split(".")[0];
  const others = Object.entries(NODES).filter(([major]) => major !== own);
  const dependencies = Object.fromEntries(others.map(([major, version]) => [`node${major}`, `npm:node@${version}`]));
  mkdirSync(directory, { recursive: true });
  writeFileSync(
    join(directory, "package.json"),
    JSON.stringify({
      private: true,
      dependencies: { ...dependencies, verdaccio: VERDACCIO, "markdown-it": MARKDOWN_IT },
    }),
  );
  command("npm", ["install", "--prefer-offline", "--no-audit", "--no-fund"], { cwd: directory });
  const nodes = new Map([[own, join(process.execPath, "..")]]);
  for (const [major] of others) nodes.set(major, join(directory, "node_modules", `node${major}`, "bin"));
  for (const [major, bin] of nodes) {
    if (!existsSync(join(bin, "node"))) throw new Error(`npm installed no Node ${major} for this platform in ${bin}`);
  }
  const parser = createRequire(join(directory, "package.json"))("markdown-it")({ html: true });
  return { verdaccio: join(directory, "node_modules/verdaccio"), nodes, render: (markdown) => parser.render(markdown) };
}
