/* Worker process that explores the seeds that its parent sends. */
import { serve } from "@chronik/testkit/worker";
import { runCrashSeed } from "./crash-seed.ts";

serve(({ seed }: { seed: number }) => runCrashSeed(seed));
