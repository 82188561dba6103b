import { type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { INSTALL_BEFORE } from "../../install-date.ts";

/** What each example runs with. */
export interface ExampleContext {
  readonly steps: Steps;
  /** The temporary directory that all examples share. */
  readonly directory: string;
  /** The packed server. */
  readonly tarball: string;
  /** The repository. */
  readonly root: string;
}

/** Runs steps, prints each result, and counts them. */
export class Steps {
  #passed = 0;
  #untried = 0;
  failed = 0;

  /** @returns Whether `work` succeeded. */
  async try(name: string, work: () => unknown): Promise<boolean> {
    const startMs = performance.now();
    try {
      await work();
      this.#passed++;
      console.log(`ok         ${name} (${((performance.now() - startMs) / 1000).toFixed(0)} s)`);
      return true;
    } catch (error) {
      this.failed++;
      console.log(`FAILED     ${name}\n${(error as Error).message}`);
      return false;
    }
  }

  notTried(name: string, reason: string): void {
    this.#untried++;
    console.log(`not tried  ${name}: ${reason}`);
  }

  summary(name = "examples"): string {
    return `${name}: ${this.#passed} passed, ${this.failed} failed, ${this.#untried} not tried`;
  }
}

/** Commands can take minutes on a busy machine. One that takes longer than this is hanging. */
const COMMAND_MS_MAX = 15 * 60_000;

/** Runs a shell command as a user would, without this repository's tools and settings. */
export function runCommand(command: string, cwd: string, environment: NodeJS.ProcessEnv = {}): Promise<string> {
  return runProgram(command, [], { cwd, shell: true, env: userEnvironment(environment) });
}

/**
 * @returns The program's standard output, followed by its standard error.
 * @throws Error with both if it fails.
 */
export async function runProgram(program: string, args: readonly string[], options?: SpawnOptions): Promise<string> {
  const limit = { timeout: COMMAND_MS_MAX, killSignal: "SIGKILL" } as const;
  const child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe"], ...limit, ...options });
  const ended = once(child, "close");
  const [stdout, stderr, [code, signal]] = await Promise.all([text(child.stdout!), text(child.stderr!), ended]);
  if (code === 0) return stdout + stderr;
  throw new Error(`${[program, ...args.slice(-3)].join(" ")}\nexited with code ${code ?? signal}\n${stdout}${stderr}`);
}

/** Removes the settings that npm passes to scripts, which would make it treat this repository as the user's project. */
export function userEnvironment(more?: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(
    ([name]) => !/^npm_(?!config_(?!local_prefix|global_prefix|prefix))/.test(name),
  );
  return { ...Object.fromEntries(kept), NO_COLOR: "1", npm_config_before: INSTALL_BEFORE, ...more };
}
