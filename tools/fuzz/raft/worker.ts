import { serve } from "@chronik/testkit/worker";
import { runSeed, type SeedOptions, type SeedResult } from "../../../packages/raft-core/test/simulation/run-seed.ts";

/*
 * Worker process that runs seeds. With a parent, it receives them over IPC. Started directly, for example on another
 * Node version, it prints the hashes of the seeds named in its argument.
 */

/** A job from the parent process. */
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

if (process.send !== undefined) {
  serve(runJob);
} else if (process.argv[2] !== undefined) {
  const { from, count, options } = JSON.parse(process.argv[2]) as HashesJob;
  for (let seed = from; seed < from + count; seed++) console.log(`${seed} ${runSeed(seed, options).hash}`);
}

function runJob({ seed, options, recording = false, twice = false }: SeedJob): SeedReply {
  const result = runSeed(seed, options, recording);
  if (!twice) return { result };
  const { hash } = runSeed(seed, options, recording);
  return hash === result.hash ? { result } : { result, otherHash: hash };
}
