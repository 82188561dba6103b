/** Checks with Porcupine that `@chronik/raft-node` is linearizable on real processes under faults. */
import { join } from "node:path";
import { inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { buildGo } from "../../go.ts";
import { isLinearizable } from "./history.ts";
import { type RunOptions, run } from "./run.ts";
import { createSchedule } from "./schedule.ts";

const HELP = `npm run verify raft:linearizable -- [options]

Record the operations of 16 clients on @chronik/raft-node processes with SqliteMachine while nodes are killed and
paused, lose their disks, join and leave, are upgraded and rolled back, and the group is restored from backups.
Porcupine must accept that history, and reject that of a short control run without request ids. Needs Go and a POSIX
system.

  --operations <n>  Minimum number of operations; clients continue until the last fault is over (default 50000)
  --faults <n>      Number of faults; every 22 include all kinds (default 100)
  --seed <n>        Seed of the fault schedule and the clients; the timing of processes still varies (default 1)
  --keep            Keep data, logs and histories (always kept after a failure)`;

const CONTROL = { operations: 2000, faults: [{ kind: "kill leader", seed: 1 }], deduplicates: false } as const;

const { values } = parseFlags(HELP, {
  options: {
    operations: { type: "string", default: "50000" },
    faults: { type: "string", default: "100" },
    seed: { type: "string", default: "1" },
    keep: { type: "boolean", default: false },
  },
});
const operations = positiveInteger("operations", values.operations);
const seed = positiveInteger("seed", values.seed);
const faults = createSchedule(seed, positiveInteger("faults", values.faults));

function formatCounts(what: string, items: readonly { readonly kind: string }[]): string {
  const kinds = [...new Set(items.map((item) => item.kind))].sort();
  const counts = kinds.map((kind) => `    ${kind}: ${items.filter((item) => item.kind === kind).length}`);
  return [`  ${what}: ${items.length}`, ...counts].join("\n");
}

/** Records a history, prints its summary, and returns whether it is linearizable. */
async function check(title: string, porcupine: string, options: RunOptions): Promise<boolean> {
  console.log(`${title}, seed ${options.seed}`);
  const { history, retries, digest, version } = await run(options);
  console.log(formatCounts("operations", history));
  console.log(formatCounts("faults", options.faults));
  console.log(`  retries of writes with an unknown outcome: ${retries.afterFault}`);
  console.log(`  retries of writes whose response the client discarded: ${retries.afterDiscardedResponse}`);
  console.log(`  retries of writes that were reported as not applied: ${retries.notApplied}`);
  console.log(
    `  puts without a request id whose outcome is unknown: ${history.filter((o) => o.result === null).length}`,
  );
  console.log(`  final state of every node: version ${version}, ${digest}`);
  const isAccepted = await isLinearizable(history, { porcupine, ...options });
  console.log(`  Porcupine: ${isAccepted ? "linearizable" : "not linearizable"}`);
  return isAccepted;
}

await inTempDir({ name: "linearizable", keep: values.keep }, async (parent, signal) => {
  const porcupine = join(parent, "porcupine");
  await buildGo(join(import.meta.dirname, "porcupine"), porcupine, signal);
  const main = { directory: join(parent, "main"), signal, seed, operations, faults, deduplicates: true };
  if (!(await check("Run with request ids", porcupine, main))) {
    throw new Error(`the history is not linearizable; open ${join(main.directory, "history.html")}`);
  }
  const control = { ...main, ...CONTROL, directory: join(parent, "control") };
  if (await check("Control run without request ids", porcupine, control)) {
    throw new Error("Porcupine accepted the control run, although its clients repeated writes");
  }
  console.log("Passed: Porcupine accepted the run and rejected the control run");
});
