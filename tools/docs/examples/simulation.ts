// Installs `examples/simulation` from the packed simulator, and runs all of its seeds, its demo and the guides.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { codeBlocks } from "./markdown.ts";
import { installExample, pack, withTarballs } from "./pack.ts";
import { type ExampleContext, runCommand } from "./steps.ts";

type Correction = readonly [file: string, correct: (code: string) => string];

/** Each guide, with the file that has its bug, and the correction that it describes. */
const GUIDES: Record<string, Correction> = {
  "simulation.md": ["billing.js", (code) => code.replace("  charge(", "  await charge(")],
  "simulation-postgres.md": ["billing.js", (code) => code.replace(/console\.error\(`.*/, "$& throw error;")],
  "simulation-nestjs.md": ["main.ts", (code) => code.replace("  lastValueFrom(", "  await lastValueFrom(")],
  "simulation-outbox.md": ["relay.js", (code) => code.replace(/(.*DELETE.*\n)(.*\n)/, "$2$1")],
};

export async function runSimulationExample({ steps, directory, root }: ExampleContext): Promise<void> {
  const project = join(directory, "simulation");
  const tarball = join(directory, "chronik-simulator.tgz");
  const isInstalled = await steps.try("simulation: npm install", () => {
    const devDependencies = { "@chronik/simulator": `file:${pack("packages/simulator", tarball)}` };
    return installExample("simulation", project, { devDependencies });
  });
  if (!isInstalled) return;
  for (const [name, correction] of Object.entries(GUIDES)) {
    const page = `docs/testing/${name}`;
    await steps.try(`simulation: ${page}`, () =>
      followGuide(join(root, page), join(directory, name), tarball, correction),
    );
  }
  await steps.try("simulation: npm run typecheck", () => runCommand("npm run typecheck", project));
  await steps.try("simulation: npm run demo fails with a report and a timeline", async () => {
    const output = await runCommand("! npm run demo", project);
    if (!/lacks? a result/.test(output)) throw new Error(`the report is missing:\n${output}`);
    if (!existsSync(join(project, "timeline.html"))) throw new Error(`timeline.html is missing:\n${output}`);
  });
  await steps.try("simulation: npm test, five bugs and 1,000 seeds", () => runCommand("npm test", project));
}

/** Installs and writes what the guide says, expects the bug, replays it, and applies the correction. */
export async function followGuide(
  page: string,
  project: string,
  tarball: string,
  [file, correct]: Correction,
): Promise<void> {
  const blocks = codeBlocks(page);
  mkdirSync(project);
  const install = blocks.find(({ heading }) => heading === "Install")!.code;
  await runCommand(withTarballs(install, { simulator: tarball }), project);
  for (const { above, code } of blocks.filter(({ language }) => language === "js" || language === "ts")) {
    writeFileSync(join(project, above.slice(1, -2)), code);
  }
  const build = blocks.find(({ heading }) => heading === "Build")?.code ?? "true";
  await runCommand(build, project);
  const report = await runCommand("! npx vitest run", project);
  const [problem] = /Input order-\d+ .* has no output/.exec(report) ?? [];
  const [command] = /SIMULATION_SEED=.*/.exec(report) ?? [];
  if (problem === undefined || command === undefined) throw new Error(`the report is missing:\n${report}`);
  const replay = await runCommand(`! ${command}`, project);
  if (!replay.includes(problem)) throw new Error(`the replay differs from the first run:\n${replay}`);
  const service = join(project, file);
  writeFileSync(service, correct(readFileSync(service, "utf8")));
  await runCommand(build, project);
  await runCommand("npx vitest run", project);
}
