// Installs the registry and the Markdown parser that the check needs, and caches them.
import { mkdirSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { INSTALL_BEFORE } from "../../install-date.ts";
import { command } from "../command.ts";

const VERDACCIO = "6.10.4";
const MARKDOWN_IT = "15.3.0";

/** Returns the path of the registry package, and a Markdown renderer. */
export function installTools(): { verdaccio: string; render: (markdown: string) => string } {
  const directory = join(root, "node_modules/.cache/release-check");
  mkdirSync(directory, { recursive: true });
  writeFileSync(
    join(directory, "package.json"),
    JSON.stringify({ private: true, dependencies: { verdaccio: VERDACCIO, "markdown-it": MARKDOWN_IT } }),
  );
  const flags = ["--before", INSTALL_BEFORE, "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund"];
  command("npm", ["install", ...flags], { cwd: directory });
  const parser = createRequire(join(directory, "package.json"))("markdown-it")({ html: true });
  return { verdaccio: join(directory, "node_modules/verdaccio"), render: (markdown) => parser.render(markdown) };
}
