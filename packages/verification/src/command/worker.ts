/* Worker process that runs the seeds that its parent sends. */
import { serve } from "@chronik/testkit/worker";
import { generate } from "../scenario/generate.ts";
import { runPlan } from "../scenario/runner.ts";
import type { SeedResult, SeedTask } from "./seeds.ts";

serve(({ seed, times, onlyFaults }: SeedTask): SeedResult => {
  const plan = generate(seed, onlyFaults);
  const before = process.cpuUsage();
  const outcomes = Array.from({ length: times }, () => runPlan(plan));
  const { user, system } = process.cpuUsage(before);
  const hashes = outcomes.map(({ traceHash }) => traceHash);
  return { outcome: outcomes[0]!, hashes, cpuMs: (user + system) / 1000 };
});
