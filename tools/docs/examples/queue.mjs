// Installs `examples/queue` from the packed packages, and runs it against Chronik.
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pack } from "./pack.mjs";
import { runCommand } from "./steps.mjs";

export async function runQueueExample({ steps, directory, tarball, root }) {
  const project = join(directory, "queue");
  const isInstalled = await steps.try("queue: npm install", async () => {
    cpSync(join(root, "examples/queue"), project, { recursive: true });
    const file = join(project, "package.json");
    const manifest = JSON.parse(readFileSync(file, "utf8"));
    manifest.dependencies["@chronik/queue"] = `file:${pack("packages/queue", join(directory, "chronik-queue.tgz"))}`;
    manifest.devDependencies["@chronik/server"] = `file:${tarball}`;
    writeFileSync(file, JSON.stringify(manifest, null, 2));
    await runCommand("npm install --no-audit --no-fund", project);
  });
  if (isInstalled) await steps.try("queue: npm test", () => runCommand("npm test", project));
}
