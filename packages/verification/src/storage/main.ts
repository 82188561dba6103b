/*
 * Entry point of the storage verification tools, which test crashes and bit flips on a simulated disk. See `--help`.
 */
import { runTool } from "../command/arguments.ts";
import { runBitflip } from "./bitflip.ts";
import { runCrash, runCrashBugs } from "./crash.ts";
import { BITFLIP_HELP, CRASH_HELP, parseBitflipFlags, parseCrashFlags } from "./flags.ts";

await runTool(([tool, ...args]) => (tool === "bitflip" ? bitflip(args) : crash(args)), "; see --help");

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
