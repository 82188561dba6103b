import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "@chronik/testkit";
import { median, ms, type RunResult } from "../report.ts";
import { PARTITION_COUNT } from "../transactions/copied-part.ts";
import { formatTransactionVerdict } from "../transactions/transaction-audit.ts";
import { TransactionalLoad } from "../transactions/transactional-load.ts";
import { VerdictError } from "../verdict.ts";
import type { RunContext, Scenario } from "./scenario.ts";
import { TRANSACTION_FAULTS } from "./transaction-faults.ts";

/** New records are verified after this many kills. */
const KILLS_PER_AUDIT = 50;
const PROGRESS_MS = 10_000;
const MINUTES_PER_KILL_MAX = 0.25;
/** Enough to give the producers different coordinators. With the default of 50, a restart costs twice the CPU time. */
const COORDINATOR_PARTITIONS = 6;

export interface TransactionsOptions {
  /** Number of SIGKILLs after which the run ends. Other faults do not count. */
  readonly kills: number;
  /** Seed for the choice of faults. */
  readonly seed: number;
}

/**
 * Kills nodes and producers during transactions, and verifies that each transaction and its offset appear exactly once
 * or not at all.
 */
export function transactions(options: TransactionsOptions): Scenario {
  return {
    name: "transactions",
    stepCount: 4,
    minutesMax: 5 + options.kills * MINUTES_PER_KILL_MAX,
    overrides: [
      `transaction.state.log.num.partitions=${COORDINATOR_PARTITIONS}`,
      `offsets.topic.num.partitions=${COORDINATOR_PARTITIONS}`,
    ],
    measure: "longest gap in a producer's commits",
    run: (context) => run(context, options),
  };
}

async function run(context: RunContext, { kills, seed }: TransactionsOptions): Promise<RunResult> {
  const { cluster, client, steps, run: name, signal } = context;
  const topic = `transactions-${name}`;
  const inputTopic = `${topic}-inputs`;
  steps.step(`start three nodes: ${cluster.bootstrapServers.join(", ")}`);
  await cluster.start();
  await client.createTopic(topic, PARTITION_COUNT);
  await client.createTopic(inputTopic);
  await cluster.waitForSync(topic);
  const load = new TransactionalLoad({ cluster, topic, inputTopic, run: name, signal });
  try {
    await load.flows();
    steps.step(`${load.producers.length} producers commit transactions; ${kills} kills, chosen by --seed ${seed}`);
    const strikes = await injectFaults(context, { topic, load, kills, random: new SeededRandom(seed) });
    const killed = countKilled(strikes);
    steps.step(`killed ${killed} processes; longest gap in a producer's commits, by fault:`);
    for (const line of formatTransactionFaultResults(strikes)) steps.progress(line);
    const verdict = await load.close();
    const words = formatTransactionVerdict(verdict);
    steps.step(`read everything back: ${words}`);
    const tookMs = Math.max(...strikes.map(({ gapMs }) => gapMs));
    const summary = `${words} after ${killed} kills; at most ${ms(tookMs)} without a commit`;
    const errors = Object.fromEntries(load.errors);
    return { passed: verdict.passed, summary, tookMs, details: { seed, killed, strikes, errors, verdict } };
  } finally {
    await load.kill();
  }
}

/** The result of one injected fault. */
interface FaultResult {
  readonly fault: string;
  /** Number of processes killed with SIGKILL. */
  readonly killed: number;
  /** The longest gap in any producer's commits. */
  readonly gapMs: number;
}

interface Workload {
  readonly topic: string;
  readonly load: TransactionalLoad;
  readonly random: SeededRandom;
}

async function injectFaults(context: RunContext, options: Workload & { kills: number }): Promise<FaultResult[]> {
  const { load, kills } = options;
  const strikes: FaultResult[] = [];
  let audited = 0;
  let printedMs = performance.now();
  while (countKilled(strikes) < kills) {
    strikes.push(await inject(context, options, countKilled(strikes)));
    const killed = countKilled(strikes);
    if (killed - audited >= KILLS_PER_AUDIT) {
      const verdict = await load.audit();
      if (!verdict.passed) {
        throw new VerdictError(`${killed} killed; read back: ${formatTransactionVerdict(verdict)}`, verdict);
      }
      audited = killed;
    }
    if (performance.now() - printedMs < PROGRESS_MS) continue;
    printedMs = performance.now();
    context.steps.progress(`${killed} of ${kills} killed, ${load.committedCount} transactions committed`);
  }
  return strikes;
}

/** Injects one fault. Starts with all replicas in sync, and ends when every producer commits again. */
async function inject({ cluster, signal }: RunContext, workload: Workload, killedBefore: number): Promise<FaultResult> {
  const { topic, load, random } = workload;
  const fault = random.pick(TRANSACTION_FAULTS.flatMap((each) => Array.from({ length: each.weight }, () => each)));
  try {
    await cluster.waitForSync(topic);
    load.takeLongestGapMs();
    const killed = await fault.inject({
      cluster,
      random,
      topic,
      producer: random.pick(load.producers),
      sleep: (durationMs) => sleep(durationMs, undefined, { signal }),
    });
    await load.flows();
    return { fault: fault.name, killed, gapMs: load.takeLongestGapMs() };
  } catch (error) {
    throw new Error(`${killedBefore} killed, then ${fault.name}: ${(error as Error).message}`, { cause: error });
  }
}

function countKilled(strikes: readonly FaultResult[]): number {
  return strikes.reduce((sum, { killed }) => sum + killed, 0);
}

/** Returns one line per kind of fault that was injected. */
export function formatTransactionFaultResults(strikes: readonly FaultResult[]): string[] {
  return TRANSACTION_FAULTS.flatMap(({ name }) => {
    const gaps = strikes.filter(({ fault }) => fault === name).map(({ gapMs }) => gapMs);
    const middle = median(gaps);
    return middle === null
      ? []
      : [`${name}: ${gaps.length} times, median ${ms(middle)}, worst ${ms(Math.max(...gaps))}`];
  });
}
