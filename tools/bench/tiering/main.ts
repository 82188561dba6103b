/* Measures tiered storage on a slow and unreliable network: `npm run bench -- tiering`. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { ENVIRONMENT_TEXT, formatInteger } from "../shared/output.ts";
import { type Case, type CaseOptions, formatResult, meetsTarget, type Row } from "./case.ts";
import { downloads } from "./downloads.ts";
import { read } from "./read.ts";
import { restore } from "./restore.ts";
import { size } from "./size.ts";
import { slowLink } from "./slow-link.ts";
import { smallDisk } from "./small-disk.ts";
import { smallMemory } from "./small-memory.ts";
import { NETWORK_TEXT } from "./store.ts";
import { year } from "./year.ts";

const CASES: Readonly<Record<string, Case>> = {
  downloads,
  size,
  read,
  year,
  restore,
  "slow-link": slowLink,
  "small-disk": smallDisk,
  "small-memory": smallMemory,
};
const NAMES = Object.keys(CASES).join(", ");

const HELP = `npm run bench -- tiering [options]

Measure tiered storage with real nodes and MinIO, behind a proxy that adds ${NETWORK_TEXT}.
Exits with code 1 if a case fails or misses a target. Needs minio, and curl 7.75 or later, on the PATH.
The case year needs neither: it runs the backup code on a store in memory, under a virtual clock.
In the case slow-link, the proxy only limits each direction to 20 Mbit/s.

  --only <case>          Run one of ${NAMES}
  --megabytes <n>        Size of each tiered topic (default: downloads 256, read 600, restore 100 and ten times
                         that, small-disk 5000, small-memory 200), or of the topic that slow-link restores
                         (default 140)
  --rounds <n>           Measured rounds of read and restore (default 3)`;

const { values } = parseFlags(HELP, {
  options: {
    only: { type: "string" },
    megabytes: { type: "string" },
    rounds: { type: "string", default: "3" },
  },
});
const options: CaseOptions = {
  megabytes: values.megabytes === undefined ? undefined : positiveInteger("megabytes", values.megabytes),
  rounds: positiveInteger("rounds", values.rounds),
};
const selected = Object.entries(CASES).filter(([name]) => name === (values.only ?? name));
if (selected.length === 0) exitWithUsageError(`--only must be one of ${NAMES}, not "${values.only}"`);

/** Prints results to standard output and progress to standard error. Returns whether all cases met their targets. */
async function main(parent: string, signal: AbortSignal): Promise<boolean> {
  console.log(`${ENVIRONMENT_TEXT}; except in slow-link, the proxy adds ${NETWORK_TEXT}`);
  let hasPassed = true;
  for (const [name, measure] of selected) {
    const directory = join(parent, name);
    mkdirSync(directory);
    const report = (row: Row) => {
      console.log(`${name}: ${formatResult(row)}`);
      hasPassed &&= meetsTarget(row);
    };
    const startMs = performance.now();
    try {
      await measure({ options, directory, signal, report });
    } catch (error) {
      signal.throwIfAborted();
      console.log(`${name}: FAILED: ${(error as Error).message.trim()}`);
      hasPassed = false;
    }
    console.error(`${name} took ${formatInteger((performance.now() - startMs) / 1000)} s`);
  }
  return hasPassed;
}

await inTempDir({ name: "tiering" }, main);
