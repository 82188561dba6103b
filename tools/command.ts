// What the command-line tools share.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ParseArgsConfig, parseArgs } from "node:util";

type Parsed<Config extends ParseArgsConfig> = ReturnType<typeof parseArgs<Config>>;

/** Parses the command line like `parseArgs`. Exits after `--help` or invalid arguments. */
export function parseFlags<const Config extends ParseArgsConfig>(help: string, config: Config): Parsed<Config> {
  try {
    const parsed = parseArgs<ParseArgsConfig>({
      ...config,
      options: { ...config.options, help: { type: "boolean", short: "h" } },
    });
    if (!parsed.values.help) return parsed as Parsed<Config>;
  } catch (error) {
    exitWithUsageError((error as Error).message.split(/\. |\n/)[0]!);
  }
  console.log(help);
  process.exit(0);
}

export function exitWithUsageError(message: string): never {
  console.error(`${message}; see --help`);
  process.exit(2);
}

/** Parses the value of a flag. Exits if it is not a positive integer. */
export function positiveInteger(flag: string, text: string): number {
  const value = Number(text);
  if (Number.isSafeInteger(value) && value >= 1) return value;
  exitWithUsageError(`--${flag} must be a positive integer, not "${text}"`);
}

interface TempDirOptions {
  readonly name: string;
  readonly parent?: string;
  readonly keep?: boolean;
}

/**
 * Runs a tool in a temporary directory, with a signal that aborts on Ctrl-C. If the tool returns false or throws, the
 * directory is kept and the exit code is 1.
 */
export async function inTempDir(
  { name, parent = tmpdir(), keep = false }: TempDirOptions,
  work: (directory: string, signal: AbortSignal) => Promise<unknown>,
): Promise<void> {
  const abort = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) {
    process.on(signal, () => abort.abort(new Error(`interrupted by ${signal}`)));
  }
  const directory = mkdtempSync(join(parent, `chronik-${name}-`));
  const result = await work(directory, abort.signal).catch((error: Error) => {
    console.error(`${name}: ${error.message}`);
    return false;
  });
  if (keep || result === false) console.error(`data and logs are in ${directory}`);
  else rmSync(directory, { recursive: true });
  if (result === false) process.exit(1);
}
