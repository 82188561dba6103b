/* Warms up the servers for a case, and then measures them in turn. */
import { execFile } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { formatNumber } from "../../shared/output.ts";
import type { Target } from "../bench-cluster.ts";
import { watchSteal } from "../figures.ts";
import type { BenchContext, Case } from "./cases.ts";
import { hasSettled, repeatIfStolen, WARM_UP_ROUNDS_MAX } from "./rules.ts";
import type { Turn, WarmUp } from "./summary.ts";

const WARM_UP_S = 2;
/** Under a fixed load, a JVM keeps getting faster for about a minute, so that two short rounds prove little. */
const LATENCY_WARM_UP = { seconds: 10, settledRounds: 3 } as const;
const CPU_WARM_UP_S = 4;
const CPU_CASE_S_MAX = 20;
/** A server below this fraction of a core has finished the background work of its turn. */
const CALM_CORES = 0.25;
const CALM_CHECK_MS = 200;
const CALM_CHECKS_MAX = 10;

export interface Contender extends Target {
  /** Appended to the topic names of the cases. */
  readonly suffix?: string;
  /** Replaces the load of the cases. */
  readonly run?: Case["run"];
}

export interface Schedule extends BenchContext {
  readonly rounds: number;
  readonly latencySeconds: number;
}

/** Reverses the order of the contenders in each round. An open-loop case has one long round. */
export async function measureCase(
  each: Case,
  contenders: readonly Contender[],
  schedule: Schedule,
): Promise<{ turns: Turn[]; warmUps: WarmUp[] }> {
  const { rounds, seconds, warmUpS } = durationsOf(each, schedule);
  const isSettled = (results: readonly number[]): boolean => {
    return each.unit === "% of a core" || hasSettled(results, isLatencyRun(each) ? LATENCY_WARM_UP.settledRounds : 2);
  };
  const take = (contender: Contender, forS: number, label: string) => {
    return takeTurn(each, { contender, contenders, label }, { ...schedule, seconds: forS });
  };
  if (each.prepare !== undefined) {
    for (const contender of contenders) {
      await each.prepare(contender, topicOf(each, contender));
      await quiesce(contender);
    }
  }
  const warming = contenders.map((contender) => ({ contender, results: [] as number[] }));
  for (let round = 1; round <= WARM_UP_ROUNDS_MAX; round++) {
    for (const { contender, results } of warming.filter(({ results }) => !isSettled(results))) {
      const { value, latency } = await take(contender, warmUpS, `warm-up ${round}`);
      // The p99 of a few seconds is too noisy to settle.
      results.push(latency?.p50 ?? value);
    }
  }
  const turns: Turn[] = [];
  for (let round = 1; round <= rounds; round++) {
    for (const contender of round % 2 === 1 ? contenders : contenders.toReversed()) {
      const label = (repeat: number) => `round ${round} of ${rounds}${repeat > 0 ? `, repeat ${repeat}` : ""}`;
      turns.push(await repeatIfStolen((repeat) => take(contender, seconds, label(repeat))));
    }
  }
  const warmUps = warming.map(({ contender, results }) => {
    return { case: each.name, contender: contender.name, results, isSettled: isSettled(results) };
  });
  return { turns, warmUps };
}

function isLatencyRun({ isOpenLoop, unit }: Case): boolean {
  return isOpenLoop === true && unit === "ms p99";
}

function durationsOf(
  { isOpenLoop, unit }: Case,
  { rounds, seconds, latencySeconds }: Schedule,
): { rounds: number; seconds: number; warmUpS: number } {
  if (!isOpenLoop) return { rounds, seconds, warmUpS: Math.min(seconds, WARM_UP_S) };
  return {
    rounds: 1,
    seconds: unit === "CPU s" ? Math.min(latencySeconds, CPU_CASE_S_MAX) : latencySeconds,
    warmUpS: Math.min(latencySeconds, unit === "CPU s" ? CPU_WARM_UP_S : LATENCY_WARM_UP.seconds),
  };
}

interface TurnOptions {
  readonly contender: Contender;
  readonly contenders: readonly Contender[];
  /** Names the turn in the progress output. */
  readonly label: string;
}

async function takeTurn(
  each: Case,
  { contender, contenders, label }: TurnOptions,
  context: BenchContext,
): Promise<Turn> {
  context.signal.throwIfAborted();
  // A contender with a suffix shares its processes with another one.
  const idle = contenders
    .filter(({ suffix, cpuMs }) => suffix === undefined && cpuMs !== contender.cpuMs)
    .map((other) => ({ name: other.name, cores: watchCores(other) }));
  const cpuMs = contender.cpuMs();
  const stolen = watchSteal();
  const { value, bytes, latency } = await (contender.run ?? each.run)(contender, context, topicOf(each, contender));
  const turn: Turn = {
    case: each.name,
    contender: contender.name,
    value,
    cpuSPerGb: (contender.cpuMs() - cpuMs) / 1000 / (bytes / 1e9),
    stolen: stolen(),
    idleCores: Object.fromEntries(idle.map(({ name, cores }) => [name, cores()])),
    ...(latency !== undefined && { latency }),
  };
  const median = latency === undefined ? "" : `, ${formatNumber(latency.p50)} ms p50`;
  const figures = `${formatNumber(value)} ${each.unit}${median}, ${(turn.stolen * 100).toFixed(0)}% steal`;
  console.error(`[${process.uptime().toFixed(0)} s] ${each.name}; ${contender.name}, ${label}: ${figures}`);
  await quiesce(contender);
  return turn;
}

/** Waits briefly for a server's background work and flushes dirty pages, so that neither falls into the next turn. */
async function quiesce(target: Target): Promise<void> {
  for (let check = 0; check < CALM_CHECKS_MAX; check++) {
    const cores = watchCores(target);
    await sleep(CALM_CHECK_MS);
    if (cores() < CALM_CORES) break;
  }
  await promisify(execFile)("sync");
}

/** Returns a function that reports how many cores the target has used on average since this call. */
function watchCores(target: Target): () => number {
  const cpuMs = target.cpuMs();
  const startMs = performance.now();
  return () => (target.cpuMs() - cpuMs) / (performance.now() - startMs);
}

function topicOf({ topic }: Case, { suffix = "" }: Contender): string {
  return `${topic.name}${suffix}`;
}
