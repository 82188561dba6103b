// Runs `npm run release` against a local registry, and checks what the registry then holds. Installs each package into
// an empty project as its README says, and runs the README's first example on every supported Node.js version.
import assert from "node:assert/strict";
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { installNode, NODE_VERSIONS } from "../../../scripts/runtimes.ts";
import { command } from "../command.ts";
import { installingFromNpm } from "../install-source.ts";
import { publicPackages, readManifest } from "../public-packages.ts";
import { releasedRepository } from "../repository.ts";
import { runExample } from "./example.ts";
import { checkPublished, fetchPackument } from "./published.ts";
import { firstExample } from "./readme.ts";
import { installTools } from "./tools.ts";

/** On a domain that is reserved for examples. */
const REPOSITORY_URL = "https://example.com/owner/chronik";

const names = process.argv.slice(2);
const directories = publicPackages().filter(
  (directory) => names.length === 0 || names.includes(readManifest(directory).name),
);
if (directories.length < names.length || directories.length === 0) {
  console.error(
    `usage: npm run release -- check [package …], each one of ${publicPackages()
      .map((one) => readManifest(one).name)
      .join(", ")}`,
  );
  process.exit(1);
}
const { verdaccio, render } = installTools();
const nodes = new Map(NODE_VERSIONS.map((version) => [version, dirname(installNode(version))]));
const scratch = mkdtempSync(join(tmpdir(), "chronik-release-"));
const registry = fork(join(import.meta.dirname, "registry.ts"), [verdaccio, scratch], {
  stdio: ["ignore", 2, 2, "ipc"],
});
let passed = 0;
let failed = 0;
try {
  const [address] = await Promise.race([once(registry, "message"), once(registry, "exit")]);
  if (typeof address !== "string") throw new Error("the registry did not start; see the messages above");
  await publishTwice(address);
  for (const directory of directories) await check(directory, address);
} finally {
  registry.kill();
  rmSync(scratch, { recursive: true, force: true });
}
console.log(`release: ${passed} passed, ${failed} failed`);
if (failed > 0 || passed === 0) process.exit(1);

/** Checks that a release is safe to rerun, and that it leaves the manifests and the pages of the checkout unchanged. */
async function publishTwice(address: string): Promise<void> {
  const env = { ...process.env, npm_config_registry: address, REPOSITORY_URL };
  const publish = () => command("npm", ["run", "release", "--", "--rehearse"], { cwd: root, env });
  const readRegistry = () =>
    Promise.all(publicPackages().map((one) => fetchPackument(address, readManifest(one).name)));
  const readCheckout = () =>
    publicPackages().flatMap((one) =>
      ["package.json", "README.md", "CHANGELOG.md"].map((file) => readFileSync(join(one, file), "utf8")),
    );
  const checkout = readCheckout();
  publish();
  const published = await readRegistry();
  assert.doesNotMatch(publish(), /is being published/, "the second run tried to publish");
  assert.deepEqual(await readRegistry(), published, "the second run changed the registry");
  assert.deepEqual(readCheckout(), checkout, "the release changed the checkout");
  console.log(`ok      published ${published.length} packages, and none in a second run`);
}

async function check(directory: string, address: string): Promise<void> {
  const { name, version } = readManifest(directory);
  const project = join(scratch, name.split("/")[1]!);
  try {
    await checkPublished(directory, { address, repository: releasedRepository(root, { REPOSITORY_URL }), render });
    const example = firstExample(installingFromNpm(readFileSync(join(directory, "README.md"), "utf8")));
    mkdirSync(project);
    writeFileSync(join(project, "package.json"), JSON.stringify({ private: true }));
    const options = [
      `--${name.split("/")[0]}:registry=${address}`,
      `--prefix=${project}`,
      "--prefer-offline",
      "--no-audit",
      "--no-fund",
    ];
    command("npm", ["install", ...example.install, ...options], { cwd: project });
    for (const [nodeVersion, bin] of nodes)
      await runExample(example, { project, bin }).catch((error) => {
        throw new Error(`on Node ${nodeVersion}: ${error.message}`);
      });
    passed++;
    console.log(`ok      ${name} ${version} on Node ${[...nodes.keys()].join(", ")}`);
  } catch (error) {
    failed++;
    console.error(`FAILED  ${name} ${version}: ${(error as Error).message}`);
  }
}
