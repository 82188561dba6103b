import type { ParseArgsConfig, parseArgs } from "node:util";

export function parseFlags<const Config extends ParseArgsConfig>(
  help: string,
  config: Config,
): ReturnType<typeof parseArgs<Config>>;
export function exitWithUsageError(message: string): never;
export function positiveInteger(flag: string, text: string): number;
export function inTempDir(
  options: { readonly name: string; readonly parent?: string; readonly keep?: boolean },
  work: (directory: string, signal: AbortSignal) => Promise<unknown>,
): Promise<void>;
