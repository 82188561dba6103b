/** Incompatibilities that show that the checks can fail. A build that has one still works with its own data. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runProgram } from "../../docs/examples/steps.ts";
import type { Build } from "./builds.ts";
import { PREVIOUS_RELEASE, RELEASES, type Release } from "./releases.ts";

export interface Incompatibility {
  readonly description: string;
  /** A file of the packed server, in which every occurrence of `find` is replaced. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
  /** The check that must fail: its release, the start of its name, and its error. */
  readonly release: Release;
  readonly check: string;
  readonly failure: RegExp;
}

export const INCOMPATIBILITIES: Readonly<Record<string, Incompatibility>> = {
  "renamed-topic": {
    description: "committed offsets are kept in another topic",
    file: "dist/chronik.js",
    find: '"__consumer_offsets"',
    replace: '"__group_offsets"',
    release: RELEASES.find(({ commit }) => commit === "0a31e125")!,
    check: "data directory of a stopped node",
    failure: /^after the upgrade: committed offsets: the offsets of group-0/,
  },
  "early-finalization": {
    description: "upgrading the last node finalizes the upgrade",
    file: "dist/chronik.js",
    find: "elapsedMs < delayMs || ",
    replace: "",
    release: PREVIOUS_RELEASE,
    check: "rolling upgrade",
    // The level may rise just after it was checked. The release then does not start.
    failure: /^during the (upgrade: the feature level of node 3|rollback: node 1 exited .*needs feature level \d+)/s,
  },
  "renamed-member": {
    description: "the type of an embedded node has no member brokers",
    file: "dist/embedded/types.d.ts",
    find: "readonly brokers:",
    replace: "readonly addresses:",
    release: PREVIOUS_RELEASE,
    check: "examples/vitest",
    failure: /Property 'brokers' does not exist/,
  },
};

/** Edits the server's tarball. The checkout's own build stays as it is. */
export async function inject({ file, find, replace }: Incompatibility, build: Build): Promise<void> {
  const options = { cwd: build.directory };
  await runProgram("tar", ["-xzf", build.tarball("server")], options);
  const path = join(build.directory, "package", file);
  const text = readFileSync(path, "utf8");
  if (!text.includes(find)) throw new Error(`cannot inject the incompatibility: ${file} does not contain ${find}`);
  writeFileSync(path, text.replaceAll(find, replace));
  await runProgram("tar", ["-czf", build.tarball("server"), "package"], options);
  rmSync(join(build.directory, "package"), { recursive: true });
}
