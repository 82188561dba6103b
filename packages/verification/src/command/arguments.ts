/** Parses the command lines of the simulator's tools. */
import { type ParseArgsConfig, parseArgs } from "node:util";

/** An invalid command line. The message is one sentence. */
export class FlagError extends Error {}

export const TEXT = { type: "string" } as const;
export const SWITCH = { type: "boolean" } as const;

/**
 * @param advice Appended to the message of an error.
 * @throws {FlagError}
 */
export function parseOptions<Options extends NonNullable<ParseArgsConfig["options"]>>(
  args: readonly string[],
  options: Options,
  advice = "",
) {
  try {
    return parseArgs({ args: [...args], options }).values;
  } catch (error) {
    // Only the first sentence describes the problem. The rest is about escaping.
    throw new FlagError((error as Error).message.split(/\.? *\n|\. |\.$/)[0] + advice);
  }
}

/** @throws {FlagError} */
export function parseInteger(name: string, text: string | number, min: number, max = 1_000_000_000): number {
  const value = Number(text);
  if (/^\d+$/.test(`${text}`) && value >= min && value <= max) return value;
  throw new FlagError(`--${name} takes an integer from ${min} to ${max}, not "${text}"`);
}

/** Runs a tool and sets the exit code. An invalid command line is printed, followed by `advice`, and exits with 2. */
export async function runTool(main: (args: readonly string[]) => Promise<number>, advice = ""): Promise<void> {
  try {
    process.exitCode = await main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    console.error(error.message + advice);
    process.exitCode = 2;
  }
}
