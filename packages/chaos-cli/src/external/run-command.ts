import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, appendFileSync, closeSync, constants, openSync, readFileSync, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import type { Command } from "../chronik-command.ts";
import { formatCommand } from "./command-template.ts";

const OUTPUT_SHOWN_MAX = 300;
const IS_WINDOWS = process.platform === "win32";

/** A command that did not exit in time. What it has started elsewhere may still take effect. */
export class CommandTimeoutError extends Error {}

export interface CommandOptions {
  readonly directory: string;
  /** The command and its output are appended to this file. */
  readonly logFile: string;
  readonly timeoutMs: number;
}

/**
 * Runs a program without a shell. After the timeout it is killed, unless `survivesTimeout` is set.
 *
 * @throws Error with the end of its output, unless it exits with code 0 in time.
 */
export async function runCommand(
  command: Command,
  { directory, logFile, timeoutMs, survivesTimeout }: CommandOptions & { readonly survivesTimeout?: boolean },
): Promise<void> {
  const [program, ...args] = command;
  const text = formatCommand(command);
  const log = openLog(logFile, text);
  // In a process group of its own, the command does not receive the terminal's Ctrl-C.
  const child = spawn(program, args, { cwd: directory, stdio: ["ignore", log.sink, log.sink], detached: !IS_WINDOWS });
  let isLate = false;
  try {
    const exit = once(child, "exit", { signal: AbortSignal.timeout(timeoutMs) });
    const end = await exit.then(
      ([code, signal]) => (code === 0 ? undefined : `exited with ${signal ?? `code ${code}`}`),
      (error: Error) => {
        if (error.name !== "AbortError") return `could not be run (${error.message})`;
        isLate = true;
        if (survivesTimeout) child.unref();
        else killGroup(child);
        return `did not exit within ${timeoutMs / 1000} s${survivesTimeout ? ", and is still running" : ""}`;
      },
    );
    if (end === undefined) return;
    const output = log
      .readOutput()
      .replace(/[\s\p{Cc}\p{Cf}]+/gu, " ")
      .trim();
    throw new (isLate ? CommandTimeoutError : Error)(
      `${text} ${end}${output === "" ? "" : `: ${output.slice(-OUTPUT_SHOWN_MAX)}`}`,
    );
  } finally {
    if (log.sink !== "ignore") closeSync(log.sink);
  }
}

/** A file and not a pipe, because a broker that the command starts may inherit it and outlive this process. */
function openLog(file: string, command: string): { readonly sink: number | "ignore"; readOutput(): string } {
  try {
    appendFileSync(file, `${new Date().toISOString()} ${command}\n`);
    const start = statSync(file).size;
    return { sink: openSync(file, "a"), readOutput: () => readFileSync(file).subarray(start).toString() };
  } catch (error) {
    // A full disk must not keep a node from being started.
    return { sink: "ignore", readOutput: () => `its output could not be saved (${(error as Error).message})` };
  }
}

function killGroup(child: ChildProcess): void {
  try {
    process.kill(-child.pid!, "SIGKILL");
  } catch {
    // Windows has no process groups, and a group that runs as another user cannot be signaled.
    child.kill("SIGKILL");
  }
}

/** Whether the program is an executable file in `directory`, if it is a path, or else on the PATH. */
export function canRun(program: string, directory: string): boolean {
  const parents = /[/\\]/.test(program) ? [directory] : (process.env.PATH ?? "").split(delimiter);
  const names = IS_WINDOWS ? [program, `${program}.exe`] : [program];
  return parents.some((parent) => names.some((name) => isExecutable(resolve(directory, parent, name))));
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
