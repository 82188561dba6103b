/* Tests the write-ahead log and the server's adapters against failures on a real disk. See `--help`. */
import { parseArgs } from "node:util";
import { failingSync } from "./failing-sync.ts";
import { fullDisk } from "./full-disk.ts";
import { killLoop } from "./kill-loop.ts";
import { UnsupportedHostError } from "./unsupported-host-error.ts";

const HELP = `Test the write-ahead log against failures on a real disk.

  npm run verify wal:disk -- [check] [options]

  kill         Repeatedly kill -9 under load, recover and verify the same directory
  full         Fill a small tmpfs and a small ext4 loop device under load, then free space (needs root)
  eio          Make fdatasync fail with EIO under load and during server startup (needs a C compiler)
  all          Run all checks (default)

  --kills N    Number of kills (default 50)
  --help       Show this help

Exit codes: 0 passed; 1 failed; 2 invalid arguments; 3 a check cannot run on this host, and the others passed.`;

const CHECKS = {
  kill: (kills: number) => [() => killLoop(kills)],
  full: () => [() => fullDisk("tmpfs"), () => fullDisk("ext4")],
  eio: () => [failingSync],
} as const;

process.exitCode = await main(process.argv.slice(2));

async function main(args: readonly string[]): Promise<number> {
  const flags = parse(args);
  if (typeof flags === "string") {
    console.error(`${flags}; see --help`);
    return 2;
  }
  if (flags.help) {
    console.log(HELP);
    return 0;
  }
  const { what, kills } = flags;
  const checks = what === "all" ? Object.values(CHECKS).flatMap((check) => check(kills)) : CHECKS[what](kills);
  let code = 0;
  for (const check of checks) {
    try {
      await check();
    } catch (error) {
      if (error instanceof UnsupportedHostError) {
        console.log(`SKIPPED: ${error.message}`);
        code ||= 3;
      } else {
        console.error(`FAILED: ${(error as Error).stack}`);
        code = 1;
      }
    }
  }
  return code;
}

interface Flags {
  readonly what: keyof typeof CHECKS | "all";
  readonly kills: number;
  readonly help: boolean;
}

/** Returns the flags, or an error message. */
function parse(args: readonly string[]): Flags | string {
  try {
    const options = { kills: { type: "string" }, help: { type: "boolean", short: "h" } } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    const [what = "all", ...rest] = positionals;
    const kills = Number(values.kills ?? "50");
    if (rest.length > 0 || !(what === "all" || Object.hasOwn(CHECKS, what)))
      return `unknown check "${positionals.join(" ")}"`;
    if (!(Number.isInteger(kills) && kills > 0)) return `--kills must be a positive integer, not "${values.kills}"`;
    return { what: what as Flags["what"], kills, help: values.help === true };
  } catch (error) {
    return (error as Error).message.split(/\. |\n/)[0]!;
  }
}
