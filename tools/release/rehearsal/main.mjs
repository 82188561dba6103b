// Publishes the packages to a local registry, installs each into an empty project as its README says, and runs the
// README's first example on every supported Node.js version.
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";
import { command } from "../command.mjs";
import { publicPackages, readManifest } from "../public-packages.mjs";
import { runExample } from "./example.mjs";
import { firstExample } from "./readme.mjs";
import { installTools } from "./tools.mjs";

const names = process.argv.slice(2);
const directories = publicPackages().filter(
  (directory) => names.length === 0 || names.includes(readManifest(directory).name),
);
if (directories.length < names.length || directories.length === 0) {
  console.error(
    `usage: npm run release:check -- [package …], each one of ${publicPackages()
      .map((one) => readManifest(one).name)
      .join(", ")}`,
  );
  process.exit(1);
}
const scratch = mkdtempSync(join(tmpdir(), "chronik-release-"));
const { verdaccio, nodes } = installTools();
const registry = fork(join(import.meta.dirname, "registry.mjs"), [verdaccio, scratch], {
  stdio: ["ignore", 2, 2, "ipc"],
});
let passed = 0;
let failed = 0;
try {
  const [address] = await Promise.race([once(registry, "message"), once(registry, "exit")]);
  if (typeof address !== "string") throw new Error("the registry did not start; see the messages above");
  publish(address);
  for (const directory of directories) await check(directory, address);
} finally {
  registry.kill();
  rmSync(scratch, { recursive: true, force: true });
}
console.log(`release: ${passed} passed, ${failed} failed`);
if (failed > 0 || passed === 0) process.exit(1);

function publish(address) {
  const userconfig = join(scratch, "npmrc");
  writeFileSync(userconfig, `//${new URL(address).host}/:_authToken=unused\n`);
  const env = { ...toolEnvironment(), npm_config_registry: address, npm_config_userconfig: userconfig };
  command(process.execPath, [join(root, "tools/release/publish.mjs"), "--rehearse"], { cwd: root, env });
}

async function check(directory, address) {
  const { name, version } = readManifest(directory);
  const project = join(scratch, name.split("/")[1]);
  try {
    const example = firstExample(readFileSync(join(directory, "README.md"), "utf8"));
    mkdirSync(project);
    writeFileSync(join(project, "package.json"), JSON.stringify({ private: true }));
    const options = [
      `--@chronik:registry=${address}`,
      `--prefix=${project}`,
      "--prefer-offline",
      "--no-audit",
      "--no-fund",
    ];
    command("npm", ["install", ...example.install, ...options], { cwd: project });
    for (const [major, bin] of nodes)
      await runExample(example, { project, bin }).catch((error) => {
        throw new Error(`on Node ${major}: ${error.message}`);
      });
    passed++;
    console.log(`ok      ${name} ${version} on Node ${[...nodes.keys()].join(", ")}`);
  } catch (error) {
    failed++;
    console.error(`FAILED  ${name} ${version}: ${error.message}`);
  }
}
