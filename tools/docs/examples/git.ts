// Tests installation from git: npm clones the last commit and builds it with only the root package's dependencies.
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type ExampleContext, runCommand } from "./steps.ts";

const PROGRAM = `
import { startNode } from "@chronik/server";
const node = await startNode({ memory: true, topics: ["greetings"] });
await node.produce("greetings", [{ value: "hello" }]);
console.log((await node.records("greetings")).map(({ value }) => String(value)).join());
await node.close();
`;

export async function installFromGit({ steps, directory, root }: ExampleContext): Promise<void> {
  const name = "git: npm install @chronik/server@git+file:";
  if (!isRepository(root)) return steps.notTried(name, "this directory is not a readable git repository");
  const project = join(directory, "git");
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), JSON.stringify({ name: "from-git", private: true, type: "module" }));
  // npm 12 rejects git URLs by default. This is the setting that docs/getting-started/install.md gives.
  writeFileSync(join(project, ".npmrc"), "allow-git=root\n");
  // npm clones into its cache, so this fails if the build runs TypeScript, which Node.js rejects under node_modules.
  const flags = "--no-audit --no-fund --cache node_modules/.cache/npm";
  const isInstalled = await steps.try(name, () =>
    runCommand(`npm install ${flags} "@chronik/server@git+${pathToFileURL(root)}"`, project),
  );
  if (!isInstalled) return;
  await steps.try("git: a node starts and stores a record", async () => {
    writeFileSync(join(project, "try.mjs"), PROGRAM);
    const printed = await runCommand("npx chronik --version && node try.mjs", project);
    if (!printed.includes("hello")) throw new Error(`expected "hello":\n${printed}`);
  });
}

function isRepository(directory: string): boolean {
  try {
    execFileSync("git", ["rev-parse", "HEAD"], { cwd: directory, stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}
