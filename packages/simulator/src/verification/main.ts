/*
 * Entry point of the storage verification tools, which test crashes and bit flips on a simulated disk. See `--help`.
 */
import { runBitflip } from "./bitflip.ts";
import { runCrash, runCrashBugs } from "./crash.ts";
import { BITFLIP_HELP, CRASH_HELP, FlagError, parseBitflipFlags, parseCrashFlags } from "./flags.ts";

process.exitCode = await main(process.argv.slice(2));

async function main([tool, ...args]: readonly string[]): Promise<number> {
  try {
    return tool === "bitflip" ? await bitflip(args) : await crash(args);
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    console.error(`${error.message}; see --help`);
    return 2;
  }
}

async function crash(args: readonly string[]): Promise<number> {
  const flags = parseCrashFlags(args);
  if (flags.mode === "bugs") return runCrashBugs(flags);
  if (flags.mode !== "help") return runCrash(flags);
  console.log(CRASH_HELP);
  return 0;
}

async function bitflip(args: readonly string[]): Promise<number> {
  const flags = parseBitflipFlags(args);
  if (flags.mode !== "help") return runBitflip(flags);
  console.log(BITFLIP_HELP);
  return 0;
}
