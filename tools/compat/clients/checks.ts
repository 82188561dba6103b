import { spawn } from "node:child_process";

const RUN_MS_MAX = 60_000;
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;
const SHOWN_LINES_MAX = 60;

export interface RunOptions {
  /** The program's standard input. */
  readonly input?: string;
  readonly timeoutMs?: number;
  /** Whether a nonzero exit code is accepted. */
  readonly anyExit?: boolean;
  /** Receives the standard output so far, and a function that kills the program. */
  readonly onOutput?: (output: string, kill: () => void) => void;
  /** Kills the program. */
  readonly signal?: AbortSignal;
}

export interface RunResult {
  readonly command: readonly string[];
  /** Null if a signal ended the program. */
  readonly code: number | null;
  readonly error: Error | undefined;
  readonly timedOut: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a program to its end. @throws Error if it fails or times out. */
export type Run = (command: readonly string[], options?: RunOptions) => Promise<RunResult>;

/** Throws on failure. If it resolves to a string, that is printed as a remark. */
export type CheckBody = (run: Run) => Promise<unknown>;

/** Runs checks sequentially, prints a line for each, and counts the results. */
export class Checks {
  readonly #signal: AbortSignal;
  readonly #allNeeded: boolean;
  #ok = 0;
  #notInstalled = 0;
  failed = 0;

  /** @param options.allNeeded Whether a missing client counts as a failure. */
  constructor({ signal, allNeeded }: { readonly signal: AbortSignal; readonly allNeeded: boolean }) {
    this.#signal = signal;
    this.#allNeeded = allNeeded;
  }

  /** Runs one check. If it fails, prints the output of its programs. */
  async check(client: string, what: string, body: CheckBody): Promise<void> {
    this.#signal.throwIfAborted();
    const runs: RunResult[] = [];
    try {
      const remark = await body((command, options) => this.#run(runs, command, options));
      this.#ok++;
      console.log(`ok        ${client}: ${what}${typeof remark === "string" ? ` (${remark})` : ""}`);
    } catch (error) {
      this.#signal.throwIfAborted();
      this.failed++;
      console.log(`FAILED    ${client}: ${what}: ${(error as Error).message}`);
      for (const each of runs) for (const line of transcript(each)) console.log(`          ${line}`);
    }
  }

  notInstalled(client: string, howToInstall: string): void {
    this.#notInstalled++;
    if (this.#allNeeded) this.failed++;
    console.log(`skipped   ${client}: ${howToInstall}`);
  }

  summary(): string {
    if (this.#ok + this.failed === 0) return "clients: no third-party client is installed, so nothing was checked";
    return `clients: ${this.#ok} ok, ${this.failed} failed, ${this.#notInstalled} clients not installed`;
  }

  async #run(runs: RunResult[], command: readonly string[], options: RunOptions = {}): Promise<RunResult> {
    const { timeoutMs = RUN_MS_MAX, signal } = options;
    const signals = signal === undefined ? [this.#signal] : [this.#signal, signal];
    const result = await runProgram(command, { ...options, signal: AbortSignal.any(signals) });
    runs.push(result);
    if (result.error !== undefined) throw new Error(`cannot run ${command[0]}: ${result.error.message}`);
    if (result.timedOut) throw new Error(`timed out after ${timeoutMs / 1000} s`);
    if (result.code !== 0 && !options.anyExit) throw new Error(`exit code ${result.code}`);
    return result;
  }
}

/** Whether a program runs and exits with code 0. */
export async function works(command: readonly string[]): Promise<boolean> {
  const { code, error } = await runProgram(command, {});
  return error === undefined && code === 0;
}

/** @throws Error showing both values if they differ. */
export function same(what: string, actual: unknown, expected: unknown): void {
  const left = JSON.stringify(actual);
  const right = JSON.stringify(expected);
  if (left !== right) throw new Error(`${what}: ${abridge(left)} instead of ${abridge(right)}`);
}

/** Returns the match. @throws Error if the text does not match. */
export function matches(what: string, text: string, pattern: RegExp): RegExpExecArray {
  const match = pattern.exec(text);
  if (match === null) throw new Error(`${what}: nothing matches ${pattern}`);
  return match;
}

export function linesOf(text: string): string[] {
  return text.split("\n").filter((line) => line !== "");
}

/** Resolves when the program exits. It is killed on timeout or abort. */
function runProgram(command: readonly string[], options: RunOptions): Promise<RunResult> {
  const { input = "", timeoutMs = RUN_MS_MAX, signal, onOutput = () => {} } = options;
  return new Promise((resolve) => {
    const startedMs = performance.now();
    const child = spawn(command[0]!, command.slice(1), {
      stdio: "pipe",
      killSignal: "SIGKILL",
      timeout: timeoutMs,
      signal,
    });
    const output = { stdout: "", stderr: "" };
    let error: Error | undefined;
    for (const name of ["stdout", "stderr"] as const) {
      child[name].setEncoding("utf8").on("data", (text: string) => {
        if (output[name].length < OUTPUT_BYTES_MAX) output[name] += text;
        if (name === "stdout") onOutput(output.stdout, () => child.kill("SIGKILL"));
      });
    }
    child.on("error", (cause) => {
      error = cause;
    });
    child.on("close", (code) => {
      const timedOut = code === null && performance.now() - startedMs >= timeoutMs;
      resolve({ command, code, error, timedOut, ...output });
    });
    // A program may exit without reading all its input. Only its exit code matters.
    child.stdin.on("error", () => {});
    child.stdin.end(input);
  });
}

function transcript({ command, code, stdout, stderr }: RunResult): string[] {
  const lines = [...linesOf(stderr), ...linesOf(stdout)];
  const shown = lines.length > SHOWN_LINES_MAX ? ["…", ...lines.slice(-SHOWN_LINES_MAX)] : lines;
  return [`$ ${command.join(" ")}`, ...shown, `exit code ${code}`];
}

function abridge(text: string): string {
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
}
