import { readFileSync } from "node:fs";

const SAMPLE_INTERVAL_MS = 5;

/**
 * Runs `work`, and returns by how many bytes the resident memory of a process exceeded its initial value at the peak.
 * Pages of mapped files are excluded, because BoltDB maps its file, which would count the page cache against it.
 */
export async function measurePeakGrowth(pid: number, work: () => Promise<void>): Promise<number> {
  const initialBytes = anonymousBytes(pid);
  let peakBytes = initialBytes;
  const timer = setInterval(() => {
    try {
      peakBytes = Math.max(peakBytes, anonymousBytes(pid));
    } catch {
      // The process has died, which the last sample below reports.
    }
  }, SAMPLE_INTERVAL_MS);
  await work().finally(() => clearInterval(timer));
  return Math.max(peakBytes, anonymousBytes(pid)) - initialBytes;
}

function anonymousBytes(pid: number): number {
  const match = /^RssAnon:\s+(\d+) kB/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"));
  if (match === null) throw new Error(`process ${pid} has exited`);
  return 1024 * Number(match[1]);
}
