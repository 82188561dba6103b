/* Tests the write-ahead log and the server's adapters against failures on a real disk. See `--help`. */

import { exitWithUsageError, parseFlags, positiveInteger } from "../../command.ts";
import { failingSync } from "./failing-sync.ts";
import { fullDisk } from "./full-disk.ts";
import { killLoop } from "./kill-loop.ts";
import { stalledDisk } from "./stalled-disk.ts";
import { UnsupportedHostError } from "./unsupported-host-error.ts";

const HELP = `Test the write-ahead log against failures on a real disk.

  npm run verify wal:disk -- [check] [options]

  kill         Repeatedly kill -9 under load, recover and verify the same directory
  full         Fill a small tmpfs and a small ext4 loop device under load, then free space (needs root)
  eio          Make fdatasync fail with EIO under load and during server startup (needs a C compiler)
  stall        Stall the disk of a leader among three nodes; writes must resume within 15 s (needs a C compiler)
  all          Run all checks (default)

  --kills N    Number of kills (default 50)
  --runs N     Number of stalls; in every second one, the leader is also the controller (default 10)
  --help       Show this help

Exit codes: 0 passed; 1 failed; 2 invalid arguments; 3 a check cannot run on this host, and the others passed.`;

const { values, positionals } = parseFlags(HELP, {
  options: { kills: { type: "string", default: "50" }, runs: { type: "string", default: "10" } },
  allowPositionals: true,
});
const kills = positiveInteger("kills", values.kills);
const runs = positiveInteger("runs", values.runs);
const checks = new Map([
  ["kill", [() => killLoop(kills)]],
  ["full", [() => fullDisk("tmpfs"), () => fullDisk("ext4")]],
  ["eio", [failingSync]],
  ["stall", [() => stalledDisk(runs)]],
]);
checks.set("all", [...checks.values()].flat());
const name = positionals.join(" ") || "all";

for (const check of checks.get(name) ?? exitWithUsageError(`unknown check "${name}"`)) {
  try {
    await check();
  } catch (error) {
    if (error instanceof UnsupportedHostError) {
      console.log(`SKIPPED: ${error.message}`);
      process.exitCode ||= 3;
    } else {
      console.error(`FAILED: ${(error as Error).stack}`);
      process.exitCode = 1;
    }
  }
}
