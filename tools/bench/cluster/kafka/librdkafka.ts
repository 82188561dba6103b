import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";

/** The library's default. The tool would use one second. */
const LINGER = ["-X", "linger.ms=5"];
const REPORT_INTERVAL_MS = 100;
/** Allows for the tool's startup, so that its reports cover the whole duration. */
const OVERRUN_MS = 2 * REPORT_INTERVAL_MS;
const REPORT = /, (\d+) delivered \(.*, (\d+) failed\) in (\d+)ms/g;

interface LibrdkafkaLoad {
  readonly topic: string;
  readonly recordBytes: number;
  readonly seconds: number;
}

/**
 * Runs `rdkafka_performance` with the library's defaults for the given time, and counts the acknowledged bytes.
 *
 * @throws Error if it exits early or reports a failed delivery.
 */
export async function runLibrdkafka(
  program: string,
  bootstrapServers: readonly string[],
  { topic, recordBytes, seconds }: LibrdkafkaLoad,
  signal: AbortSignal,
): Promise<{ readonly bytes: number; readonly bytesPerS: number }> {
  const load = ["-P", "-t", topic, "-b", bootstrapServers.join(), "-s", `${recordBytes}`];
  const args = [...load, "-i", `${REPORT_INTERVAL_MS}`, ...LINGER];
  const child = spawn(program, args, { signal, stdio: ["ignore", "pipe", "pipe"] });
  // The tool has no time limit. Its exit code is ignored, because it is 1 if records were in flight at the interrupt.
  const timer = setTimeout(() => child.kill("SIGINT"), seconds * 1000 + OVERRUN_MS);
  const ended = Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  const [output, log] = await ended.finally(() => clearTimeout(timer));
  const reports = Array.from(output.matchAll(REPORT), ([, delivered, failed, ms]) => {
    return { bytes: Number(delivered) * recordBytes, failed: Number(failed), ms: Number(ms) };
  });
  // The final report also counts the time that the tool takes to shut down.
  const report = reports.find(({ ms }) => ms >= seconds * 1000) ?? reports.at(-1);
  if (!child.killed || report === undefined || reports.some(({ failed }) => failed > 0)) {
    throw new Error(`${program} exited early or failed to deliver records:\n${output.slice(-1000)}${log.slice(-1000)}`);
  }
  // The time that the tool takes to connect and find the leaders does not count.
  const startMs = reports.findLast(({ bytes, ms }) => bytes === 0 && ms < report.ms)?.ms ?? 0;
  return { bytes: report.bytes, bytesPerS: (report.bytes * 1000) / (report.ms - startMs) };
}
