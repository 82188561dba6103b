/* The worker that runs seeds. */
import { generate } from "../scenario/generate.ts";
import { runPlan } from "../scenario/runner.ts";
import type { SeedResult, SeedTask } from "./seeds.ts";

export default function runSeed({ seed, times, onlyFaults }: SeedTask): SeedResult {
  const plan = generate(seed, onlyFaults);
  const before = process.threadCpuUsage();
  const outcomes = Array.from({ length: times }, () => runPlan(plan));
  const { user, system } = process.threadCpuUsage(before);
  const hashes = outcomes.map(({ traceHash }) => traceHash);
  return { outcome: outcomes[0]!, hashes, cpuMs: (user + system) / 1000 };
}
