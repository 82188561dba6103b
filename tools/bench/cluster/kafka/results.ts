/* What the benchmark records. */
import type { Latency } from "./open-loop.ts";
import type { WarmUpTurn } from "./rules.ts";

/** One contender's result in one round. */
export interface Turn {
  readonly case: string;
  readonly contender: string;
  readonly value: number;
  /** CPU seconds per gigabyte. */
  readonly cpuSPerGb: number;
  readonly cpuUsPerRecord?: number;
  readonly cpuMsPerOperation?: number;
  /** The fraction of Chronik's CPU time that went to garbage collection. */
  readonly collectorShare?: number;
  /** The fraction of Chronik's CPU time that its main threads used. */
  readonly eventLoopShare?: number;
  /** Average number of cores that the load generator used. */
  readonly generatorCores?: number;
  /** Fraction of CPU time stolen by the hypervisor. */
  readonly stolen: number;
  /** Average number of cores that each other contender used during the turn, by name. */
  readonly idleCores?: Readonly<Record<string, number>>;
  readonly latency?: Latency;
  /** The fraction of a JVM's CPU time that its JIT compiler threads used. */
  readonly compilerShare?: number;
}

/** One contender's warm-up for one case. */
export interface WarmUp {
  readonly case: string;
  readonly contender: string;
  readonly results: readonly WarmUpTurn[];
  readonly isSettled: boolean;
}

/** The results of the cases that ran on the same clusters. */
export interface Results {
  readonly name: string;
  readonly nodes: number;
  readonly turns: readonly Turn[];
  readonly warmUps: readonly WarmUp[];
  /** The sum of the nodes' peak memory, by contender. */
  readonly memoryBytes: ReadonlyMap<string, number>;
}
