/** Exit handling for one-shot commands. */
import { type Command, type CommanderError, InvalidArgumentError } from "commander";
import { isUsageError, printFailure } from "./note.ts";
import { DescriptorOutput, type Output } from "./output.ts";

/** An exit code, or the signal that interrupted the command, which must be visible to the shell. */
export type ExitStatus = number | NodeJS.Signals;

const CLEAN = 0;
const FAILED = 1;
const USAGE = 2;

const STANDARD_OUTPUT_FD = 1;

/** Runs a command and exits with code 0 on success, 1 on failure or corruption, and 2 on a usage error. */
export async function run(command: (output: Output) => ExitStatus | Promise<ExitStatus>): Promise<never> {
  const output = new DescriptorOutput(STANDARD_OUTPUT_FD);
  try {
    const status = await command(output);
    output.flush();
    return exit(status);
  } catch (error) {
    process.exit(exitCodeOf(error, output));
  }
}

function exit(status: ExitStatus): never {
  if (typeof status === "number") process.exit(status);
  // No listener is left, so the signal has its default action. Windows has no exit by signal.
  if (process.platform !== "win32") process.kill(process.pid, status);
  process.exit(FAILED);
}

function exitCodeOf(error: unknown, output: DescriptorOutput): number {
  const failure = error as Error;
  if (failure.name === "OutputClosed") return CLEAN;
  output.flush();
  printFailure(failure);
  return isUsageError(failure) ? USAGE : FAILED;
}

/** Makes usage errors exit with code 2, so that scripts can distinguish them from failures. */
export function withUsageExit(command: Command): Command {
  return command.exitOverride((error: CommanderError) => process.exit(error.exitCode === 0 ? CLEAN : USAGE));
}

export function parseNumber(text: string): number {
  const number = Number(text);
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError("It must be a non-negative integer.");
  if (!Number.isSafeInteger(number)) throw new InvalidArgumentError(`It must be at most ${Number.MAX_SAFE_INTEGER}.`);
  return number;
}
