// The temporary project in which the checks run.
import { cpSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { pack } from "../../docs/examples/pack.ts";
import { runCommand } from "../../docs/examples/steps.ts";

export const CLIENTS = ["kafkajs", "@platformatic/kafka"];

/** Installs the packed simulator, the clients and the test runners. */
export async function installProject(project: string): Promise<void> {
  cpSync(join(import.meta.dirname, "project"), project, { recursive: true });
  pack("packages/simulator", join(project, "chronik-simulator.tgz"));
  await runCommand("npm install --prefer-offline --no-audit --no-fund", project);
}

/** Runs one job per CPU core at a time. */
export async function inParallel(jobs: readonly (() => Promise<unknown>)[]): Promise<void> {
  const pending = [...jobs];
  const work = async () => {
    while (pending.length > 0) await pending.shift()!();
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}

/** Joins words into a file name. */
export const fileName = (...words: string[]): string => words.join("-").replace(/\W+/g, "-");
