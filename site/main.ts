// Serves, builds and checks the site. It has its own dependencies, which nothing else in the repository installs.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureInstalled as ensureWorkspaceInstalled, run } from "../scripts/bootstrap.mjs";
import { DIST, SITE } from "./src/paths.ts";
import { SiteError } from "./src/site-error.ts";

const HELP = `node site/main.ts <command> [options]

  dev       Serve the site, and reload a page when its source changes; the API pages are generated only at the start
  build     Write the site to site/dist; fail on a dead link or anchor, or a page that the navigation omits
  preview   Serve site/dist
  check     Check the types, build the site with a base path, and test it in Chromium

  --port <port>   Listen on this port of 127.0.0.1 (default: 5173 for dev, 4173 for preview, any for check)

SITE_URL is the public URL of the site, which may have a path. REPOSITORY_URL adds a link to the repository. Both are
optional. check uses the browser given by CHROMIUM, or the first one on PATH, and saves screenshots if SCREENSHOTS names
a directory.`;

/** The imports must wait for the installation. */
const commands: Record<string, (port: number | undefined) => Promise<unknown>> = {
  dev: async (port = 5173) => (await import("./src/serve.ts")).serveSources(port),
  build: async () => (await import("./src/build.ts")).buildSite(DIST),
  preview: async (port = 4173) => (await (await import("./src/serve.ts")).serveBuild(DIST, port)).printUrls(),
  async check(port = 0) {
    // The workspace has the compiler. Its own type check omits the site, whose dependencies it does not install.
    ensureWorkspaceInstalled();
    run("tsc", ["--project", SITE]);
    await (await import("./src/check.ts")).checkSite(port);
  },
};

/** Installs the site's dependencies if they differ from its lockfile. */
function ensureInstalled(): void {
  const stamp = join(SITE, "node_modules/.chronik-install");
  const lockfile = readFileSync(join(SITE, "package-lock.json"));
  const wanted = createHash("sha256").update(lockfile).update(process.platform).update(process.arch).digest("hex");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === wanted) return;
  run("npm", ["ci", "--include=dev", "--no-audit", "--no-fund"], { cwd: SITE, shell: process.platform === "win32" });
  writeFileSync(stamp, wanted);
}

try {
  const options = { port: { type: "string" }, help: { type: "boolean" } } as const;
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const command = positionals.join(" ");
  if (values.help || command === "") {
    console.log(HELP);
  } else {
    if (!Object.hasOwn(commands, command)) throw new SiteError(`unknown command ${command}\n\n${HELP}`);
    if (values.port !== undefined && !(/^\d+$/.test(values.port) && Number(values.port) < 65536)) {
      throw new SiteError(`--port must be a number from 0 to 65535, not ${values.port}`);
    }
    ensureInstalled();
    await commands[command]!(values.port === undefined ? undefined : Number(values.port));
  }
} catch (error) {
  const { code, message } = error as NodeJS.ErrnoException;
  if (!(error instanceof SiteError) && !String(code).startsWith("ERR_PARSE_ARGS")) throw error;
  console.error(message);
  process.exitCode = 1;
}
