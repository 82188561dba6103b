// Installs `examples/simulation` from the packed simulator, and runs all of its seeds, its demo and the guide.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.mjs";
import { installExample, pack } from "./pack.mjs";
import { runCommand } from "./steps.mjs";

const GUIDE = "docs/testing/simulation.md";

export async function runSimulationExample({ steps, directory, root }) {
  const project = join(directory, "simulation");
  const tarball = join(directory, "chronik-simulator.tgz");
  const isInstalled = await steps.try("simulation: npm install", () => {
    const devDependencies = { "@chronik/simulator": `file:${pack("packages/simulator", tarball)}` };
    return installExample("simulation", project, { devDependencies });
  });
  if (!isInstalled) return;
  await steps.try(`simulation: ${GUIDE}`, () => followGuide(join(root, GUIDE), join(directory, "guide"), tarball));
  await steps.try("simulation: npm run typecheck", () => runCommand("npm run typecheck", project));
  await steps.try("simulation: npm run demo fails with a report and a timeline", async () => {
    const output = await runCommand("! npm run demo", project);
    if (!output.includes("never processed")) throw new Error(`the report is missing:\n${output}`);
    if (!existsSync(join(project, "timeline.html"))) throw new Error(`timeline.html is missing:\n${output}`);
  });
  await steps.try("simulation: npm test, five bugs and 1,000 seeds", () => runCommand("npm test", project));
}

/** Installs and writes what the guide says, expects the bug, replays it, and applies the correction. */
async function followGuide(page, project, tarball) {
  const blocks = codeBlocks(page);
  mkdirSync(project);
  writeFileSync(join(project, "package.json"), '{ "type": "module" }');
  const install = blocks.find(({ heading }) => heading === "Install").code;
  await runCommand(install.replace("/path/to/chronik/packed/chronik-simulator.tgz", tarball), project);
  for (const { above, code } of blocks.filter(({ language }) => language === "js")) {
    writeFileSync(join(project, above.slice(1, -2)), code);
  }
  const report = await runCommand("! npx vitest run", project);
  const [problem] = /Input order-\d+ .* has no output/.exec(report) ?? [];
  const [command] = /SIMULATION_SEED=.*/.exec(report) ?? [];
  if (problem === undefined || command === undefined) throw new Error(`the report is missing:\n${report}`);
  const replay = await runCommand(`! ${command}`, project);
  if (!replay.includes(problem)) throw new Error(`the replay differs from the first run:\n${replay}`);
  const service = join(project, "billing.js");
  writeFileSync(service, readFileSync(service, "utf8").replace("  charge(", "  await charge("));
  await runCommand("npx vitest run", project);
}
