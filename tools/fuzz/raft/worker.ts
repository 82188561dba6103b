import { runSeed, type SeedOptions, type SeedResult } from "../../../packages/raft-core/test/simulation/run-seed.ts";

/*
 * The worker that runs seeds. Started directly, for example on another runtime, it prints the hashes of the seeds named
 * in its argument.
 */

/** A job from the pool. */
export interface SeedJob {
  readonly seed: number;
  readonly options: SeedOptions;
  /** Record the events of the run. */
  readonly recording?: boolean;
  /** Run the seed twice and compare the hashes. */
  readonly twice?: boolean;
}

export interface SeedReply {
  readonly result: SeedResult;
  /** The hash of the second run, if it differs. */
  readonly otherHash?: string;
}

export interface HashesJob {
  readonly from: number;
  readonly count: number;
  readonly options: SeedOptions;
}

if (import.meta.main) {
  const { from, count, options } = JSON.parse(process.argv[2]!) as HashesJob;
  for (let seed = from; seed < from + count; seed++) console.log(`${seed} ${runSeed(seed, options).hash}`);
}

export default function runJob({ seed, options, recording = false, twice = false }: SeedJob): SeedReply {
  const result = runSeed(seed, options, recording);
  if (!twice) return { result };
  const { hash } = runSeed(seed, options, recording);
  return hash === result.hash ? { result } : { result, otherHash: hash };
}
