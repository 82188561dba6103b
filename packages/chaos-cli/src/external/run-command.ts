import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { accessSync, appendFileSync, closeSync, constants, openSync, readFileSync, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import type { Command } from "../chronik-command.ts";
import { formatCommand } from "./command-template.ts";

const OUTPUT_SHOWN_MAX = 300;
const IS_WINDOWS = process.platform === "win32";

export interface CommandOptions {
  readonly directory: string;
  /** The command and its output are appended to this file. */
  readonly logFile: string;
  readonly timeoutMs: number;
}

/** Runs a program without a shell. @throws Error with the end of its output, unless it exits with code 0 in time. */
export async function runCommand(command: Command, { directory, logFile, timeoutMs }: CommandOptions): Promise<void> {
  const [program, ...args] = command;
  const text = formatCommand(command);
  appendFileSync(logFile, `${new Date().toISOString()} ${text}\n`);
  const outputStart = statSync(logFile).size;
  // A file and not a pipe, because a broker that the command starts may inherit it and outlive this process.
  const log = openSync(logFile, "a");
  // In a process group of its own, the command does not receive the terminal's Ctrl-C, and so is never left half done.
  const child = spawn(program, args, { cwd: directory, stdio: ["ignore", log, log], detached: !IS_WINDOWS });
  closeSync(log);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    killGroup(child);
  }, timeoutMs);
  const [code, signal] = await once(child, "exit")
    .catch((cause: Error) => {
      throw new Error(`cannot run ${text}: ${cause.message}`, { cause });
    })
    .finally(() => clearTimeout(timer));
  if (code === 0) return;
  const end = isLate ? `did not exit within ${timeoutMs / 1000} s` : `exited with ${signal ?? `code ${code}`}`;
  const output = readFileSync(logFile)
    .subarray(outputStart)
    .toString()
    .replace(/[\s\p{Cc}\p{Cf}]+/gu, " ")
    .trim();
  throw new Error(`${text} ${end}${output === "" ? "" : `: ${output.slice(-OUTPUT_SHOWN_MAX)}`}`);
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
