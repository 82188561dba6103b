/* The worker that explores the seeds that its parent sends. */
import { runCrashSeed } from "./crash-seed.ts";

export default function runTask({ seed }: { seed: number }): ReturnType<typeof runCrashSeed> {
  return runCrashSeed(seed);
}
