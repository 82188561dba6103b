import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "@chronik/testkit";
import { median, ms, type RunResult } from "../report.ts";
import { Traffic } from "../traffic.ts";
import { formatVerdict, VerdictError } from "../verdict.ts";
import { chooseFault, FAULTS, type Fault } from "./faults.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const PARTITION_COUNT = 4;
/** New records are verified after this many kills. */
const KILLS_PER_AUDIT = 50;
const PROGRESS_MS = 10_000;
/** Average time limit per kill. An idle machine needs 2 s. */
const MINUTES_PER_KILL_MAX = 0.25;

export interface SoakOptions {
  /** Number of SIGKILLs after which the run ends. Other faults do not count. */
  readonly kills: number;
  /** Seed for the choice of faults. */
  readonly seed: number;
}

/**
 * Injects random faults under idempotent producers, and verifies that every acknowledged record is present once and in
 * order.
 */
export function soak(options: SoakOptions): Scenario {
  const measure = "longest gap in a partition's acknowledgments";
  const minutesMax = 5 + options.kills * MINUTES_PER_KILL_MAX;
  return { name: "soak", stepCount: 4, minutesMax, measure, run: (context) => run(context, options) };
}

async function run(context: RunContext, { kills, seed }: SoakOptions): Promise<RunResult> {
  const { cluster, client, steps, run: name, signal } = context;
  const topic = `soak-${name}`;
  steps.step(`start three nodes: ${cluster.bootstrapServers.join(", ")}`);
  await cluster.start();
  await client.createTopic(topic, PARTITION_COUNT);
  await cluster.waitForSync(topic);
  const traffic = await Traffic.start(client, { topic, run: name, partitionCount: PARTITION_COUNT, signal });
  try {
    await traffic.flows();
    steps.step(`${PARTITION_COUNT} partitions are accepting records; ${kills} kills, chosen by --seed ${seed}`);
    const strikes = await injectFaults(context, { topic, traffic, kills, random: new SeededRandom(seed) });
    const killed = countKilled(strikes);
    steps.step(`killed ${killed} processes; longest gap in a partition's acknowledgments, by fault:`);
    for (const line of formatFaultResults(strikes)) steps.progress(line);
    const verdict = await traffic.close();
    steps.step(`read everything back: ${formatVerdict(verdict)}`);
    const tookMs = Math.max(...strikes.map(({ gapMs }) => gapMs));
    const summary = `${formatVerdict(verdict)} after ${killed} kills; at most ${ms(tookMs)} without an acknowledgment`;
    return { passed: verdict.passed, summary, tookMs, details: { seed, killed, strikes, verdict } };
  } finally {
    traffic.abandon();
  }
}

/** The result of one injected fault. */
interface FaultResult {
  readonly fault: string;
  /** Number of processes killed with SIGKILL. */
  readonly killed: number;
  /** The longest gap in any partition's acknowledgments. */
  readonly gapMs: number;
  /** Time from all nodes running again until all replicas are in sync. */
  readonly syncMs: number;
}

async function injectFaults(
  context: RunContext,
  { topic, traffic, kills, random }: { topic: string; traffic: Traffic; kills: number; random: SeededRandom },
): Promise<FaultResult[]> {
  const strikes: FaultResult[] = [];
  let audited = 0;
  let printedMs = performance.now();
  while (countKilled(strikes) < kills) {
    const fault = chooseFault(random);
    strikes.push(
      await inject(context, { topic, traffic, random, fault }).catch((error: unknown) => {
        const before = `${countKilled(strikes)} killed, then ${fault.name}`;
        throw new Error(`${before}: ${(error as Error).message}`, { cause: error });
      }),
    );
    const killed = countKilled(strikes);
    if (killed - audited >= KILLS_PER_AUDIT) {
      const verdict = await traffic.audit();
      if (!verdict.passed) throw new VerdictError(`${killed} killed; read back: ${formatVerdict(verdict)}`, verdict);
      audited = killed;
    }
    if (performance.now() - printedMs < PROGRESS_MS) continue;
    printedMs = performance.now();
    context.steps.progress(`${killed} of ${kills} killed, ${traffic.ackedCount} records acknowledged`);
  }
  return strikes;
}

/** Injects one fault. Starts and ends with all replicas in sync and records flowing. */
async function inject(
  { cluster, signal }: RunContext,
  { topic, traffic, random, fault }: { topic: string; traffic: Traffic; random: SeededRandom; fault: Fault },
): Promise<FaultResult> {
  const { leader } = random.pick(await cluster.waitForSync(topic));
  traffic.takeLongestGapMs();
  const killed = await fault.inject({
    cluster,
    random,
    leader,
    sleep: (durationMs) => sleep(durationMs, undefined, { signal }),
  });
  const runningMs = performance.now();
  await cluster.waitForSync(topic);
  const syncMs = performance.now() - runningMs;
  await traffic.flows();
  return { fault: fault.name, killed, gapMs: traffic.takeLongestGapMs(), syncMs };
}

function countKilled(strikes: readonly FaultResult[]): number {
  return strikes.reduce((sum, { killed }) => sum + killed, 0);
}

/** Returns one line per kind of fault. */
export function formatFaultResults(strikes: readonly FaultResult[]): string[] {
  return FAULTS.flatMap(({ name }) => {
    const gaps = strikes.filter(({ fault }) => fault === name).map(({ gapMs }) => gapMs);
    const middle = median(gaps);
    if (middle === null) return [`${name}: none`];
    return [`${name}: ${gaps.length} times, median ${ms(middle)}, worst ${ms(Math.max(...gaps))}`];
  });
}
