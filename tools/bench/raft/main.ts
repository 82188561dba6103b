/** Compares `@chronik/raft-node` with hashicorp/raft on BoltDB, and checks its targets. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { buildGo } from "../../go.ts";
import { typeScriptCommand } from "../../raft-node/node-process.ts";
import { ENVIRONMENT_TEXT, formatRow } from "../shared/output.ts";
import { GROUPS, type Row } from "./rows.ts";

const HELP = `npm run bench -- raft [options]

Compare @chronik/raft-node with hashicorp/raft on BoltDB, and check its targets. Each cluster is three processes that
sync every write, and the clients run inside those processes. Needs Linux and Go. Exits with code 1 if a target is
missed.

  --only <rows>      Measure only these rows (repeatable): ${Object.keys(GROUPS).join(", ")}
  --state-mb <n>     Size of the state for transfer, add and snapshot (default 300)
  --sqlite-mb <n>    Size of the database for restart (default 1000)
  --seconds <n>      Duration of a turn of writes or reads (default 4)
  --rounds <n>       Measured turns per system; times and rates are medians, pauses and memory the worst (default 3)`;

const { values } = parseFlags(HELP, {
  options: {
    only: { type: "string", multiple: true, default: Object.keys(GROUPS) },
    "state-mb": { type: "string", default: "300" },
    "sqlite-mb": { type: "string", default: "1000" },
    seconds: { type: "string", default: "4" },
    rounds: { type: "string", default: "3" },
  },
});
const stateBytes = 1e6 * positiveInteger("state-mb", values["state-mb"]);
const sqliteBytes = 1e6 * positiveInteger("sqlite-mb", values["sqlite-mb"]);
const seconds = positiveInteger("seconds", values.seconds);
const rounds = positiveInteger("rounds", values.rounds);
for (const name of values.only) if (!Object.hasOwn(GROUPS, name)) exitWithUsageError(`unknown rows "${name}"`);

await inTempDir({ name: "bench-raft" }, async (directory, signal) => {
  const source = join(import.meta.dirname, "hashicorp");
  const program = join(directory, "hashicorp");
  await buildGo(source, program, signal);
  const version = /hashicorp\/raft v(\S+)/.exec(readFileSync(join(source, "go.mod"), "utf8"))![1];
  const systems = [
    { name: "Chronik", command: typeScriptCommand(join(import.meta.dirname, "chronik-node.ts"), "--expose-gc") },
    { name: `hashicorp/raft ${version}`, command: [program] },
  ] as const;
  const rows: Row[] = [];
  for (const name of values.only) {
    console.error(`measuring ${name}`);
    rows.push(...(await GROUPS[name]!({ systems, directory, signal, stateBytes, sqliteBytes, seconds, rounds })));
  }
  const format = (...cells: string[]): string => formatRow(cells, 50, 21);
  console.log(`Three processes that sync every write; ${ENVIRONMENT_TEXT}`);
  console.log(format("", ...systems.map((system) => system.name), "target"));
  for (const { label, cells, target, isMet } of rows) {
    console.log(`${format(label, cells[0]!, cells[1] ?? "-", target)}  ${isMet ? "met" : "MISSED"}`);
  }
  if (rows.some((row) => !row.isMet)) process.exitCode = 1;
});
