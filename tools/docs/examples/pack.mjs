import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";

/** Packs a workspace package as `npm publish` would, and returns the path of the tarball. */
export function pack(packageDirectory, tarball) {
  const { status, stderr, stdout } = spawnSync("pnpm", ["pack", "--out", tarball], {
    cwd: join(root, packageDirectory),
    env: toolEnvironment(),
    encoding: "utf8",
  });
  if (status !== 0) throw new Error(`cannot pack ${packageDirectory}\n${stdout}${stderr}`);
  return tarball;
}

/** The path that the docs use for the packed server. */
export const TARBALL_IN_DOCS = "/path/to/chronik/packed/chronik-server.tgz";
