// Checks that scripts/install.mjs leaves a project that `npm ci` can install without the clone.
import assert from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type ExampleContext, runCommand } from "./steps.ts";

export async function tryInstallScript({ steps, directory, root }: ExampleContext): Promise<void> {
  const project = join(directory, "install script");
  const files = join(project, "chronik-packages");
  mkdirSync(project);
  const install = (args: string) =>
    runCommand(`node "${join(root, "scripts/install.mjs")}" --no-audit --prefix "${project}" ${args}`, directory);
  await steps.try("install: a package for development leaves its dependency in production", async () => {
    await install("@chronik/crc32c");
    await install("--save-dev @chronik/wal");
    await runCommand("npm ci --omit=dev --no-audit", project);
    const isInstalled = (name: string) => existsSync(join(project, "node_modules/@chronik", name));
    assert.deepEqual(["crc32c", "wal"].map(isInstalled), [true, false]);
  });
  await steps.try("install: a failed installation keeps the earlier package files", async () => {
    writeFileSync(join(files, "chronik-crc32c.tgz"), "an earlier build");
    await assert.rejects(install("--loglevel=error @chronik/kafka-protocol ./missing.tgz"), /ENOENT/);
    assert.deepEqual(readdirSync(files).sort(), ["chronik-crc32c.tgz", "chronik-wal.tgz"]);
    assert.equal(readFileSync(join(files, "chronik-crc32c.tgz"), "utf8"), "an earlier build");
  });
}
