/** Packs and installs releases and this checkout, so that the checks run what a user would get from npm. */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { runCommand, runProgram, userEnvironment } from "../../docs/examples/steps.ts";
import { extract, ROOT } from "./history.ts";
import { type Release, supports } from "./releases.ts";

/** `@chronik/raft-node` and its dependencies, which it does not bundle. */
const RAFT_PACKAGES = ["raft-node", "raft-core", "transport-tcp", "wal", "crc32c"] as const;
/** Not under `node_modules`, which the first installation in a clone deletes, even if CI has just restored it. */
const CACHE = join(ROOT, ".turbo/releases", `${process.platform}-${process.arch}`);

export type PackageName = "server" | "queue" | "simulator" | (typeof RAFT_PACKAGES)[number];

/** A directory with the tarballs of one version, and a project that has installed them. */
export class Build {
  readonly directory: string;

  constructor(directory: string) {
    this.directory = directory;
  }

  /** The `chronik` command. */
  get command(): readonly [string, string] {
    return [process.execPath, join(this.directory, "node_modules/@chronik/server/dist/chronik.js")];
  }

  tarball(name: string): string {
    return join(this.directory, `${name}.tgz`);
  }

  require<Exports>(name: PackageName): Exports {
    return createRequire(join(this.directory, "package.json"))(`@chronik/${name}`);
  }

  /** Runs the `chronik` command, and returns its output. @throws Error with the output if it fails. */
  run(...args: string[]): Promise<string> {
    const [program, script] = this.command;
    return runProgram(program, [script, ...args]);
  }

  /** Packs these packages of a checkout that has been built. */
  async pack(checkout: string, names: readonly PackageName[]): Promise<void> {
    mkdirSync(this.directory, { recursive: true });
    for (const name of names) {
      const options = { cwd: join(checkout, name === "server" ? "apps" : "packages", name), env: userEnvironment() };
      await runProgram(join(checkout, "node_modules/.bin/pnpm"), ["pack", "--out", this.tarball(name)], options);
    }
  }

  async install(names: readonly PackageName[]): Promise<void> {
    const dependencies = Object.fromEntries(names.map((name) => [`@chronik/${name}`, `file:${name}.tgz`]));
    writeFileSync(join(this.directory, "package.json"), JSON.stringify({ private: true, dependencies }));
    await npmInstall(this.directory);
  }
}

export function npmInstall(project: string): Promise<string> {
  return runCommand("npm install --no-audit --no-fund", project);
}

/** Builds a release with its own scripts and lockfile in `scratch`, unless the cache has it. */
export async function buildRelease(release: Release, scratch: string): Promise<Build> {
  const names: PackageName[] = supports(release, "share groups") ? ["server", "queue"] : ["server"];
  if (supports(release, "raft-node")) names.push(...RAFT_PACKAGES);
  // A build also depends on how this file makes it.
  const recipe = createHash("sha256")
    .update(readFileSync(new URL(import.meta.url)))
    .digest("hex")
    .slice(0, 8);
  const cached = new Build(join(CACHE, [release.commit, ...names, recipe].join("-")));
  if (existsSync(cached.directory)) return cached;
  console.log(`building ${release.commit} into ${cached.directory}`);
  const checkout = join(scratch, "checkout");
  await extract(release.commit, checkout);
  await runCommand("npm run build", checkout);
  // An interrupted build must not count as cached, so it gets its name last.
  const partial = new Build(`${cached.directory}.${process.pid}`);
  try {
    await partial.pack(checkout, names);
    await partial.install(names);
    renameSync(partial.directory, cached.directory);
  } finally {
    rmSync(partial.directory, { recursive: true, force: true });
  }
  rmSync(checkout, { recursive: true });
  return cached;
}

/** Packs this checkout's build. `patch` may change the tarballs before they are installed. */
export async function packCheckout(directory: string, patch?: (build: Build) => Promise<void>): Promise<Build> {
  const build = new Build(directory);
  await build.pack(ROOT, ["server", "queue", "simulator", ...RAFT_PACKAGES]);
  await patch?.(build);
  await build.install(["server", "queue", ...RAFT_PACKAGES]);
  return build;
}
