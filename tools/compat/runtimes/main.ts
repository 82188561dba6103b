// Checks the runtimes other than the one in use: a short program on Bun and Deno, and the release on npm 12.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { delimiter, dirname, join } from "node:path";
import { root, toolEnvironment } from "../../../scripts/bootstrap.mjs";
import { BUN_VERSION, DENO_VERSION, installNpm, NPM_VERSION } from "../../../scripts/runtimes.ts";
import { exitWithUsageError, parseFlags } from "../../command.ts";
import { runProgram, Steps } from "../../docs/examples/steps.ts";
import { bunCommand, denoCommand, OFFLINE } from "./bun-and-deno.ts";

const HELP = `npm run verify runtimes -- [--only <runtime>]…

  --only <runtime>  Check only this runtime, which is installed if necessary:
                      bun      startNode and the queue on Bun ${BUN_VERSION}
                      deno     the same on Deno ${DENO_VERSION}
                      npm      the release check, and installations from a file and from git, with npm ${NPM_VERSION}`;
const DEFAULT_RUNTIMES = ["bun", "deno", "npm"];

const { values } = parseFlags(HELP, {
  options: { only: { type: "string", multiple: true, default: DEFAULT_RUNTIMES } },
});
const steps = new Steps();
const CHECKS: Readonly<Record<string, () => Promise<unknown>>> = {
  bun: () => steps.try(`startNode and the queue on Bun ${BUN_VERSION}`, () => runJobs(bunCommand())),
  deno: () => steps.try(`startNode and the queue on Deno ${DENO_VERSION}`, () => runJobs(denoCommand())),
  npm: checkNpm,
};
const unknown = values.only.find((name) => !Object.hasOwn(CHECKS, name));
if (unknown !== undefined) exitWithUsageError(`unknown runtime ${unknown}`);

for (const name of values.only) await CHECKS[name]!();
console.log(steps.summary("runtimes"));
if (steps.failed > 0) process.exitCode = 1;

async function checkNpm(): Promise<void> {
  const withNpm = (name: string, work: (env: NodeJS.ProcessEnv) => Promise<void>) =>
    steps.try(`${name} with npm ${NPM_VERSION}`, async () => {
      const env = toolEnvironment();
      env.PATH = `${dirname(installNpm())}${delimiter}${env.PATH}`;
      await expectVersion("npm", NPM_VERSION, env);
      await work(env);
    });
  await withNpm("the release check", (env) => runVisibly("npm", ["run", "release", "--", "check"], env));
  for (const [example, source] of Object.entries({ "node-test": "a package file", git: "a git URL" })) {
    const args = ["run", "verify", "examples", "--", "--only", example];
    await withNpm(`an installation from ${source}`, (env) => runVisibly("npm", args, env));
  }
}

async function runJobs([program, ...args]: readonly string[]): Promise<void> {
  await runProgram(process.execPath, ["scripts/run.ts", "build"], { cwd: root });
  // In the queue's directory, where both packages resolve to their builds.
  const file = join(root, "packages/queue/test/runtime-check.ts");
  const output = await runProgram(program!, [...args, file], { env: { ...process.env, ...OFFLINE } });
  // A runtime may also exit with code 0 because nothing keeps it alive.
  if (output !== "passed\n") throw new Error(`the program printed:\n${output}`);
}

async function expectVersion(command: string, expected: string, env: NodeJS.ProcessEnv): Promise<void> {
  const version = (await runProgram(command, ["--version"], { env })).split("\n")[0];
  if (version !== expected) throw new Error(`child processes would run ${command} ${version}, not ${expected}`);
}

async function runVisibly(program: string, args: readonly string[], env: NodeJS.ProcessEnv): Promise<void> {
  const [code, signal] = await once(spawn(program, args, { cwd: root, env, stdio: ["ignore", 1, 2] }), "close");
  if (code !== 0) throw new Error(`${program} ${args.join(" ")} exited with code ${code ?? signal}; see above`);
}
