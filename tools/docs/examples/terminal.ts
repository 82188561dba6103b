import { type ChildProcessByStdio, spawn } from "node:child_process";
import type { Readable } from "node:stream";
import { userEnvironment } from "./steps.ts";

const WAIT_MS_MAX = 10 * 60_000;
/** A wildcard in a page's expected output. */
const ANYTHING = "…";
/** KafkaJS sets a timer to minus the current time. The manual explains the warning once, instead of in every output. */
const KAFKAJS_WARNING = /^\(node:\d+\) TimeoutNegativeWarning: -\d{13} is a negative number\.\n.*\n\(Use .*\n/gm;

/** A running shell command and its output. */
export class Terminal {
  output = "";
  readonly #command: string;
  readonly #child: ChildProcessByStdio<null, Readable, Readable>;
  /** Resolves to the exit code or the signal. */
  readonly #end: Promise<number | string | null>;
  #onChange: () => void = () => {};

  constructor(command: string, cwd: string, environment: NodeJS.ProcessEnv) {
    this.#command = command;
    // Use a separate process group, as a terminal does, so that Ctrl-C reaches all its processes.
    this.#child = spawn(command, {
      cwd,
      shell: true,
      detached: true,
      env: userEnvironment(environment),
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream.setEncoding("utf8").on("data", (text) => {
        this.output += text;
        this.#onChange();
      });
    }
    this.#end = new Promise((resolve) => {
      this.#child.once("close", (code, signal) => {
        resolve(code ?? signal);
        this.#onChange();
      });
    });
  }

  /** @throws Error if the command fails. */
  async ended(): Promise<void> {
    const code = await this.#within(this.#end);
    if (code !== 0) throw this.#error(`exited with code ${code}`);
  }

  /**
   * Resolves when the output matches `expected`, even if the command keeps running.
   *
   * @param asOnPage Maps local details in the output to those on the page.
   * @throws Error if the command exits without matching output.
   */
  async prints(expected: string, asOnPage = (output: string) => output): Promise<void> {
    const pattern = new RegExp(`^${expected.split(ANYTHING).map(RegExp.escape).join("[^]*")}$`);
    const isScript = /^node \S+\.mjs/m.test(this.#command);
    const matches = () =>
      pattern.test(asOnPage(isScript ? this.output.replace(KAFKAJS_WARNING, "") : this.output).trim());
    const seen = new Promise<"printed">((resolve) => {
      this.#onChange = () => matches() && resolve("printed");
      this.#onChange();
    });
    const outcome = await this.#within(Promise.race([seen, this.#end]));
    if (outcome === "printed" || matches()) return;
    throw this.#error(`exited with code ${outcome}; expected output:\n${expected}\nactual output:`);
  }

  /** Sends Ctrl-C, or another signal. */
  async interrupt(signal: NodeJS.Signals = "SIGINT"): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    process.kill(-this.#child.pid!, signal);
    await this.#within(this.#end);
  }

  async #within<Result>(promise: Promise<Result>): Promise<Result> {
    let timer: NodeJS.Timeout;
    const late = new Promise<never>((_resolve, reject) => {
      timer = setTimeout(() => reject(this.#error("timed out")), WAIT_MS_MAX);
    });
    return Promise.race([promise, late]).finally(() => clearTimeout(timer));
  }

  #error(what: string): Error {
    return new Error(`${this.#command}\n${what}\n${this.output}`);
  }
}
