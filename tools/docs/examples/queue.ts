// Installs `examples/queue` from the packed packages, and runs it and the NestJS recipe against Chronik.
import { cpSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.ts";
import { installExample, pack, withTarballs } from "./pack.ts";
import { type ExampleContext, runCommand } from "./steps.ts";

const MIGRATION_GUIDE = "docs/operations/migrate-from-bullmq.md";

export async function runQueueExample({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const project = join(directory, "queue");
  const queueTarball = join(directory, "chronik-queue.tgz");
  const isInstalled = await steps.try("queue: npm install", () =>
    installExample("queue", project, {
      dependencies: { "@chronik/queue": `file:${pack("packages/queue", queueTarball)}` },
      devDependencies: { "@chronik/server": `file:${tarball}` },
    }),
  );
  if (!isInstalled) return;
  await steps.try("queue: npm test", () => runCommand("npm test", project));
  await steps.try(`queue: the NestJS recipe of ${MIGRATION_GUIDE}`, async () => {
    const nest = join(directory, "queue-nestjs");
    await buildNestRecipe(join(root, MIGRATION_GUIDE), nest, queueTarball);
    // The example's project has the server.
    cpSync(join(root, "tools/docs/examples/queue-nestjs.mjs"), join(project, "queue-nestjs.mjs"));
    await runCommand(`node queue-nestjs.mjs "${join(nest, "dist/main.js")}"`, project);
  });
}

async function buildNestRecipe(page: string, project: string, queueTarball: string): Promise<void> {
  mkdirSync(project);
  const blocks = codeBlocks(page).filter(({ heading }) => heading === "Port a NestJS application");
  for (const { language, above, code } of blocks) {
    if (language === "sh") await runCommand(withTarballs(code, { queue: queueTarball }), project);
    else writeFileSync(join(project, above.slice(1, -2)), code);
  }
}
