// Installs `examples/queue` from the packed packages, and runs it against Chronik.
import { join } from "node:path";
import { installExample, pack } from "./pack.mjs";
import { runCommand } from "./steps.mjs";

export async function runQueueExample({ steps, directory, tarball }) {
  const project = join(directory, "queue");
  const isInstalled = await steps.try("queue: npm install", () =>
    installExample("queue", project, {
      dependencies: { "@chronik/queue": `file:${pack("packages/queue", join(directory, "chronik-queue.tgz"))}` },
      devDependencies: { "@chronik/server": `file:${tarball}` },
    }),
  );
  if (isInstalled) await steps.try("queue: npm test", () => runCommand("npm test", project));
}
