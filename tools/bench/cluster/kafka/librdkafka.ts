import { type PerfToolLoad, resultOf } from "./perf-tool.ts";

/**
 * The library's default. The tool would use one second, and waiting that long for the last batch would dominate a short
 * run.
 */
const LINGER = ["-X", "linger.ms=5"];

/**
 * Runs `rdkafka_performance` with the library's defaults and returns bytes per second. @throws Error if it prints no
 * summary or loses records.
 */
export async function runLibrdkafka(
  program: string,
  bootstrapServers: readonly string[],
  { topic, recordBytes, records }: Pick<PerfToolLoad, "topic" | "recordBytes" | "records">,
  signal: AbortSignal,
): Promise<number> {
  const args = ["-P", "-t", topic, "-b", bootstrapServers.join(), "-s", `${recordBytes}`, "-c", `${records}`];
  const summary = new RegExp(`, ${records} delivered \\(.*, 0 failed\\) in (\\d+)ms`);
  const [, tookMs] = await resultOf({ name: program, program, args: [...args, ...LINGER], summary, signal });
  return (records * recordBytes * 1000) / Number(tookMs);
}
