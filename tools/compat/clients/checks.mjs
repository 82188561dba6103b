import { spawn } from "node:child_process";

const RUN_MS_MAX = 60_000;
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;
const SHOWN_LINES_MAX = 60;

/** Runs checks sequentially, prints a line for each, and counts the results. */
export class Checks {
  #signal;
  #allNeeded;
  #ok = 0;
  #notInstalled = 0;
  failed = 0;

  /** @param options.allNeeded Whether a missing client counts as a failure. */
  constructor({ signal, allNeeded }) {
    this.#signal = signal;
    this.#allNeeded = allNeeded;
  }

  /**
   * Runs one check. `body` receives a function that runs programs, and throws on failure. It may return a remark to
   * print.
   */
  async check(client, what, body) {
    this.#signal.throwIfAborted();
    const runs = [];
    try {
      const remark = await body((command, options) => this.#run(runs, command, options));
      this.#ok++;
      console.log(`ok        ${client}: ${what}${remark === undefined ? "" : ` (${remark})`}`);
    } catch (error) {
      this.#signal.throwIfAborted();
      this.failed++;
      console.log(`FAILED    ${client}: ${what}: ${error.message}`);
      for (const each of runs) for (const line of transcript(each)) console.log(`          ${line}`);
    }
  }

  notInstalled(client, howToInstall) {
    this.#notInstalled++;
    if (this.#allNeeded) this.failed++;
    console.log(`skipped   ${client}: ${howToInstall}`);
  }

  summary() {
    if (this.#ok + this.failed === 0) return "clients: no third-party client is installed, so nothing was checked";
    return `clients: ${this.#ok} ok, ${this.failed} failed, ${this.#notInstalled} clients not installed`;
  }

  async #run(runs, command, { input = "", timeoutMs = RUN_MS_MAX, anyExit = false, onOutput, signal } = {}) {
    const signals = signal === undefined ? [this.#signal] : [this.#signal, signal];
    const result = await runProgram(command, { input, timeoutMs, onOutput, signal: AbortSignal.any(signals) });
    runs.push(result);
    if (result.error !== undefined) throw new Error(`cannot run ${command[0]}: ${result.error.message}`);
    if (result.timedOut) throw new Error(`timed out after ${timeoutMs / 1000} s`);
    if (result.code !== 0 && !anyExit) throw new Error(`exit code ${result.code}`);
    return result;
  }
}

/** Whether a program runs and exits with code 0. */
export async function works(command) {
  const { code, error } = await runProgram(command, { input: "", timeoutMs: RUN_MS_MAX });
  return error === undefined && code === 0;
}

/** @throws Error showing both values if they differ. */
export function same(what, actual, expected) {
  const left = JSON.stringify(actual);
  const right = JSON.stringify(expected);
  if (left !== right) throw new Error(`${what}: ${abridge(left)} instead of ${abridge(right)}`);
}

/** Returns the match. @throws Error if the text does not match. */
export function matches(what, text, pattern) {
  const match = pattern.exec(text);
  if (match === null) throw new Error(`${what}: nothing matches ${pattern}`);
  return match;
}

export function linesOf(text) {
  return text.split("\n").filter((line) => line !== "");
}

/**
 * Resolves when the program exits. It is killed on timeout or abort. `onOutput` receives the output so far and a
 * function that kills the program.
 */
function runProgram([program, ...args], { input, timeoutMs, signal, onOutput = () => {} }) {
  return new Promise((resolve) => {
    const startedMs = performance.now();
    const child = spawn(program, args, { stdio: "pipe", killSignal: "SIGKILL", timeout: timeoutMs, signal });
    const output = { stdout: "", stderr: "" };
    let error;
    for (const name of ["stdout", "stderr"]) {
      child[name].setEncoding("utf8").on("data", (text) => {
        if (output[name].length < OUTPUT_BYTES_MAX) output[name] += text;
        if (name === "stdout") onOutput(output.stdout, () => child.kill("SIGKILL"));
      });
    }
    child.on("error", (cause) => {
      error = cause;
    });
    child.on("close", (code) => {
      const timedOut = code === null && performance.now() - startedMs >= timeoutMs;
      resolve({ command: [program, ...args], code, error, timedOut, ...output });
    });
    // A program may exit without reading all its input. Only its exit code matters.
    child.stdin.on("error", () => {});
    child.stdin.end(input);
  });
}

function transcript({ command, code, stdout, stderr }) {
  const lines = [...linesOf(stderr), ...linesOf(stdout)];
  const shown = lines.length > SHOWN_LINES_MAX ? ["…", ...lines.slice(-SHOWN_LINES_MAX)] : lines;
  return [`$ ${command.join(" ")}`, ...shown, `exit code ${code}`];
}

function abridge(text) {
  return text.length > 300 ? `${text.slice(0, 300)}…` : text;
}
