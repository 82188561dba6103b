// Builds the server when this repository is packed or installed from git, by npm, pnpm or yarn.
//
// This file and the scripts that it loads or runs are JavaScript. The package manager clones into its cache, which a
// project may keep under node_modules, and Node.js does not run TypeScript there.
import { existsSync, mkdirSync, readdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { ensureGenerated, ensureInstalled, hasWorkspace, root, run } from "./bootstrap.mjs";

const modules = join(root, "node_modules");
const [packageManager] = (process.env.npm_config_user_agent ?? "").split("/");
const event = process.env.npm_lifecycle_event;

// `npm pack` runs `prepare` next, which would build again. `prepack` exists for pnpm and yarn.
if (packageManager === "npm" && event === "prepack") process.exit(0);

// pnpm also runs `prepack`. A checkout that pnpm installs is for development, and `npm start` and `npm test` build what
// they need.
if (packageManager === "pnpm" && event === "prepare") {
  // Editors need the generated types. `pnpm install --prod` does not install the compiler.
  if (existsSync(join(modules, "protobufjs-cli"))) ensureGenerated();
} else {
  const overwritten = existsSync(join(modules, ".modules.yaml")) && !hasWorkspace();
  if (overwritten || !existsSync(join(modules, "turbo"))) ensureInstalled();
  if (!hasWorkspace()) linkPackages();
  ensureGenerated();
  // The server bundles the other packages from source, so they need no build.
  if (hasWorkspace()) run("turbo", ["run", "build", "--filter=@chronik/server", "--only", "--output-logs=errors-only"]);
  // Turbo would start pnpm, which only a shell can run if npm has blocked its install script.
  else run(process.execPath, ["--run", "build"], { cwd: join(root, "apps/server") });
}

/** Links the workspace packages if npm or yarn installed only the root package's dependencies. */
function linkPackages() {
  mkdirSync(join(root, "apps/server/node_modules"), { recursive: true });
  const scope = join(modules, "@chronik");
  mkdirSync(scope, { recursive: true });
  for (const name of readdirSync(join(root, "packages"))) {
    if (!existsSync(join(scope, name))) symlinkSync(join(root, "packages", name), join(scope, name), "junction");
  }
}
