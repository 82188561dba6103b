import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";

/** @returns The path of the tarball that `npm publish` would upload. */
export function packServer(directory) {
  const { status, stderr, stdout } = spawnSync("pnpm", ["pack", "--pack-destination", directory], {
    cwd: join(root, "apps/server"),
    env: toolEnvironment(),
    encoding: "utf8",
  });
  const tarball = readdirSync(directory).find((name) => name.endsWith(".tgz"));
  if (status !== 0 || tarball === undefined) throw new Error(`cannot pack the server\n${stdout}${stderr}`);
  return join(directory, tarball);
}

/** The path that the docs use for the packed server. */
export const TARBALL_IN_DOCS = "/path/to/chronik/packed/chronik-server.tgz";
