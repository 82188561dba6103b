/** Reads the files of releases from the git history. */
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runProgram } from "../../docs/examples/steps.ts";
import { git } from "../../release/git.ts";

export const ROOT = fileURLToPath(new URL("../../../", import.meta.url));

/** @throws Error if the clone is shallow. */
export function requireHistory(repository: string): void {
  if (git(repository, "rev-parse", "--is-shallow-repository") === "false") return;
  throw new Error(
    "earlier releases are built from the git history, but this clone is shallow; run git fetch --unshallow",
  );
}

/** Writes the files of a commit, or of a directory such as `<commit>:examples/jest`, to a new directory. */
export async function extract(tree: string, directory: string): Promise<void> {
  mkdirSync(directory, { recursive: true });
  const archive = join(directory, "archive.tar");
  git(ROOT, "archive", "--output", archive, tree);
  await runProgram("tar", ["-xf", archive], { cwd: directory });
  rmSync(archive);
}

/** Lists the projects in `examples/`. */
export function listExamples(commit: string): { readonly name: string; readonly tree: string }[] {
  const lines = git(ROOT, "ls-tree", "-d", `${commit}:examples`).split("\n");
  return lines.map((line) => line.split(/\s/)).map(([, , tree, name]) => ({ name: name!, tree: tree! }));
}
