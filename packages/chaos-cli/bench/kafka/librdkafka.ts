import { type PerfToolLoad, resultOf } from "./perf-tool.ts";

/** The library's default. The program would set a second, and wait that long for its last batch: most of a short run. */
const LINGER = ["-X", "linger.ms=5"];

/** librdkafka's own `rdkafka_performance`, with the library's defaults. The bytes a second. @throws Error where it says no summary, or lost some. */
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
