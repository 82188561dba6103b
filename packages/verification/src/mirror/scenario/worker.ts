/* The worker that runs the seeds of the mirror scenario. */
import { type MirrorOutcome, runMirrorSeed } from "./run.ts";

export default function runTask({ seed, trace }: { seed: number; trace: boolean }): MirrorOutcome {
  return runMirrorSeed(seed, trace);
}
