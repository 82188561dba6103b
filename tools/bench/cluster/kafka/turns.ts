/* Warms up the servers for a case, and then measures them in turn. */
import { execFile } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { formatNumber } from "../../shared/output.ts";
import { inTurnOrder } from "../../shared/turns.ts";
import { watchOwnCores, watchSteal } from "../figures.ts";
import type { BenchContext, Case } from "./cases.ts";
import type { Contender } from "./contenders.ts";
import { DISK } from "./references.ts";
import type { Turn, WarmUp } from "./results.ts";
import { isWarm, repeatIfStolen, type WarmUpTurn } from "./rules.ts";

const WARM_UP_TURN_S = 2;
/** Longer, because a JVM drifts slowly, and the open-loop producer takes a while to start. */
const LONG_WARM_UP_TURN_S = 4;
/** A server below this fraction of a core has finished the background work of its turn. */
const CALM_CORES = 0.25;
const CALM_CHECK_MS = 200;
const CALM_CHECKS_MAX = 10;

/** Seconds of load on each contender across cases. */
const loadSeconds = new WeakMap<Contender, number>();

export interface Side extends Contender {
  /** Replaces the load of the cases. */
  readonly run?: Case["run"];
}

export interface Schedule extends BenchContext {
  readonly rounds: number;
  /** Time limit for the warm-up of one contender in one case. */
  readonly warmUpSeconds: number;
  /** Whether one turn counts as a warm-up, even if the contender has not settled. */
  readonly isQuick: boolean;
}

/**
 * Reverses the order of the contenders in each round. A contender that does not settle is not measured.
 */
export async function measureCase(
  each: Case,
  contenders: readonly Side[],
  schedule: Schedule,
): Promise<{ turns: Turn[]; warmUps: WarmUp[] }> {
  const { rounds, seconds } = each.singleTurnS === undefined ? schedule : { rounds: 1, seconds: each.singleTurnS };
  const take = (contender: Side, forS: number, label: string): Promise<Turn> => {
    return takeTurn(each, { contender, contenders, label }, { ...schedule, seconds: forS });
  };
  if (each.prepare !== undefined) {
    for (const contender of contenders) {
      await each.prepare(contender, schedule);
      await quiesce(contender);
    }
  }
  const warmUps: WarmUp[] = [];
  // A JVM goes first, so that the others are not idle for minutes between their warm-up and their turns.
  for (const contender of contenders.toSorted((a, b) => Number(isJvm(b)) - Number(isJvm(a)))) {
    const needsWarmUp = contender.name !== DISK && each.unit !== "% of a core";
    const turnS = Math.min(seconds, isJvm(contender) || each.isOpenLoop ? LONG_WARM_UP_TURN_S : WARM_UP_TURN_S);
    const endMs = performance.now() + schedule.warmUpSeconds * 1000;
    const results: WarmUpTurn[] = [];
    const earlierS = loadSeconds.getOrInsert(contender, 0);
    const isSettled = (): boolean => {
      const totalS = loadSeconds.getOrInsert(contender, 0);
      if (!needsWarmUp) return true;
      return schedule.isQuick ? results.length > 0 : isWarm(results, { totalS, inCaseS: totalS - earlierS });
    };
    while (!isSettled() && performance.now() < endMs) {
      results.push(toWarmUpTurn(await take(contender, turnS, `warm-up ${results.length + 1}`)));
    }
    warmUps.push({ case: each.name, contender: contender.name, results, isSettled: isSettled() });
  }
  const settled = contenders.filter(({ name }) => warmUps.some((own) => own.contender === name && own.isSettled));
  const turns: Turn[] = [];
  for (let round = 1; round <= rounds; round++) {
    for (const contender of inTurnOrder(settled, round - 1)) {
      const label = (repeat: number) => `round ${round} of ${rounds}${repeat > 0 ? `, repeat ${repeat}` : ""}`;
      turns.push(await repeatIfStolen((repeat) => take(contender, seconds, label(repeat))));
    }
  }
  return { turns, warmUps };
}

function isJvm({ compilerMs }: Contender): boolean {
  return compilerMs !== undefined;
}

function toWarmUpTurn({ value, latency, cpuSPerGb, compilerShare }: Turn): WarmUpTurn {
  // The p99 of a few seconds is too noisy to settle. CPU time is available only on Linux.
  const figures = latency === undefined ? [value] : [latency.p50, cpuSPerGb].filter(Number.isFinite);
  return { figures, ...(compilerShare !== undefined && { compilerShare }) };
}

interface TurnOptions {
  readonly contender: Side;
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
  const idle = contenders
    .filter((other) => other !== contender)
    .map((other) => ({ name: other.name, cores: watchCores(other) }));
  const collectorMs = contender.collectorMs?.();
  const before = { cpuMs: contender.cpuMs(), eventLoopMs: contender.eventLoopMs?.() };
  const compilerMs = contender.compilerMs?.();
  const stolen = watchSteal();
  const ownCores = watchOwnCores();
  const startMs = performance.now();
  const result = await (contender.run ?? each.run)(contender, context);
  const { value, bytes, records, operations, latency, since = before } = result;
  const generatorCores = ownCores();
  const usedMs = contender.cpuMs() - since.cpuMs;
  // A turn can end early, and the time beyond its duration is mostly the startup of a client.
  const loadS = Math.min(result.loadS ?? context.seconds, (performance.now() - startMs) / 1000);
  loadSeconds.set(contender, loadSeconds.getOrInsert(contender, 0) + loadS);
  const turn: Turn = {
    case: each.name,
    contender: contender.name,
    value,
    cpuSPerGb: usedMs / 1000 / (bytes / 1e9),
    stolen: stolen(),
    idleCores: Object.fromEntries(idle.map(({ name, cores }) => [name, cores()])),
    ...(contender.name !== DISK && { generatorCores }),
    ...(records !== undefined && { cpuUsPerRecord: (1000 * usedMs) / records }),
    ...(operations !== undefined && { cpuMsPerOperation: usedMs / operations }),
    ...(collectorMs !== undefined && { collectorShare: (contender.collectorMs!() - collectorMs) / usedMs }),
    ...(since.eventLoopMs !== undefined && { eventLoopShare: (contender.eventLoopMs!() - since.eventLoopMs) / usedMs }),
    ...(latency !== undefined && { latency }),
    ...(compilerMs !== undefined && { compilerShare: (contender.compilerMs!() - compilerMs) / usedMs }),
  };
  const median = latency === undefined ? "" : `, ${formatNumber(latency.p50)} ms p50`;
  const compiler = turn.compilerShare === undefined ? "" : `, ${(turn.compilerShare * 100).toFixed(0)}% JIT`;
  const collector = turn.collectorShare === undefined ? "" : `, ${(turn.collectorShare * 100).toFixed(0)}% GC`;
  const loop = turn.eventLoopShare === undefined ? "" : `, ${(turn.eventLoopShare * 100).toFixed(0)}% event loop`;
  const steal = `, ${(turn.stolen * 100).toFixed(0)}% steal`;
  const figures = `${formatNumber(value)} ${each.unit}${median}${compiler}${collector}${loop}${steal}`;
  console.error(`[${process.uptime().toFixed(0)} s] ${each.name}; ${contender.name}, ${label}: ${figures}`);
  await quiesce(contender);
  return turn;
}

/** Waits briefly for a server's background work and flushes dirty pages, so that neither falls into the next turn. */
async function quiesce(target: Contender): Promise<void> {
  for (let check = 0; check < CALM_CHECKS_MAX; check++) {
    const cores = watchCores(target);
    await sleep(CALM_CHECK_MS);
    if (cores() < CALM_CORES) break;
  }
  await promisify(execFile)("sync");
}

/** Returns a function that reports how many cores the target has used on average since this call. */
function watchCores(target: Contender): () => number {
  const cpuMs = target.cpuMs();
  const startMs = performance.now();
  return () => (target.cpuMs() - cpuMs) / (performance.now() - startMs);
}
