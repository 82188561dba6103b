// Installs `examples/simulation` from the packed simulator, and runs all of its seeds and its demo.
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pack } from "./pack.mjs";
import { runCommand } from "./steps.mjs";

export async function runSimulationExample({ steps, directory, root }) {
  const project = join(directory, "simulation");
  const isInstalled = await steps.try("simulation: npm install", async () => {
    cpSync(join(root, "examples/simulation"), project, { recursive: true });
    const tarball = pack("packages/simulator", join(directory, "chronik-simulator.tgz"));
    const file = join(project, "package.json");
    const manifest = JSON.parse(readFileSync(file, "utf8"));
    manifest.devDependencies["@chronik/simulator"] = `file:${tarball}`;
    writeFileSync(file, JSON.stringify(manifest, null, 2));
    await runCommand("npm install --no-audit --no-fund", project);
  });
  if (!isInstalled) return;
  await steps.try("simulation: npm run typecheck", () => runCommand("npm run typecheck", project));
  await steps.try("simulation: npm run demo fails with a report and a timeline", async () => {
    const output = await runCommand("! npm run demo", project);
    if (!output.includes("never processed")) throw new Error(`the report is missing:\n${output}`);
    if (!existsSync(join(project, "timeline.html"))) throw new Error(`timeline.html is missing:\n${output}`);
  });
  await steps.try("simulation: npm test, five bugs and 1,000 seeds", () => runCommand("npm test", project));
}
