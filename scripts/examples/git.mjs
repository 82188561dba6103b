// The README's installation from git: npm clones the last commit of this repository, and builds it with nothing but what the root package names.
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { runCommand } from "./steps.mjs";

const PROGRAM = `
import { startNode } from "@chronik/server";
const node = await startNode({ memory: true, topics: ["greetings"] });
await node.produce("greetings", [{ value: "hello" }]);
console.log((await node.records("greetings")).map(({ value }) => String(value)).join());
await node.close();
`;

export async function installFromGit({ steps, folder, root }) {
  const name = "git: npm install @chronik/server@git+file:";
  if (!isRepository(root)) return steps.notTried(name, "this folder is no repository that git may read");
  const project = join(folder, "git");
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), JSON.stringify({ name: "from-git", private: true, type: "module" }));
  const isInstalled = await steps.try(name, () =>
    runCommand(`npm install --no-audit --no-fund "@chronik/server@git+${pathToFileURL(root)}"`, project),
  );
  if (!isInstalled) return;
  await steps.try("git: a node starts, and keeps a record", async () => {
    writeFileSync(join(project, "try.mjs"), PROGRAM);
    const printed = await runCommand("npx chronik --version && node try.mjs", project);
    if (!printed.includes("hello")) throw new Error(`"hello" was expected:\n${printed}`);
  });
}

function isRepository(folder) {
  try {
    execFileSync("git", ["rev-parse", "HEAD"], { cwd: folder, stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}
