/** Measures the time from a record's acknowledgment at the source to its arrival at a consumer of the mirror. */
import { setTimeout as sleep } from "node:timers/promises";
import { formatInteger, formatNumber } from "../shared/output.ts";
import { awaitCopy, awaitLeaders, readTopic } from "./reader.ts";
import { formatVerdict, type Stage, startTarget } from "./stage.ts";
import { randomBatch, TopicWriter } from "./writer.ts";

const BYTES_PER_MS = 10_000;
const DURATION_MS = 20_000;
const NODES = 3;

export async function measureLag(stage: Stage): Promise<void> {
  const { source, scale, signal } = stage;
  const batch = randomBatch(8, 1000);
  const writer = await TopicWriter.create(source, "lag");
  await using target = await startTarget(stage, NODES);
  await target.mirror(`start --topic ${writer.topic} --yes`);
  // The measurement begins when the mirror follows every partition.
  await writer.write(batch);
  await awaitCopy(target.client, writer, signal);
  const leaders = await awaitLeaders(target.client, writer.topic, signal);

  const acknowledgedAtMs = new Map<number, number>();
  const arrivals: { readonly endOffset: number; readonly atMs: number }[] = [];
  let isCopied = false;
  async function writeSteadily(): Promise<number> {
    const [startMs, startBytes] = [performance.now(), writer.bytes];
    for (let dueMs = 0; dueMs < DURATION_MS * scale; dueMs = (writer.bytes - startBytes) / BYTES_PER_MS) {
      const earlyMs = startMs + dueMs - performance.now();
      if (earlyMs > 0) await sleep(earlyMs, undefined, { signal });
      acknowledgedAtMs.set(await writer.write(batch), performance.now());
    }
    const rate = (writer.bytes - startBytes) / (performance.now() - startMs);
    await awaitCopy(target.client, writer, signal);
    return rate;
  }
  const onBatch = (endOffset: number) => arrivals.push({ endOffset, atMs: performance.now() });
  const [count, rate] = await Promise.all([
    readTopic(target.client, leaders, () => isCopied, onBatch),
    writeSteadily().finally(() => (isCopied = true)),
  ]);
  if (count !== writer.records) throw new Error(`the consumer received ${count} of ${writer.records} records`);

  const lags = arrivals
    .filter(({ endOffset }) => acknowledgedAtMs.has(endOffset))
    .map(({ endOffset, atMs }) => atMs - acknowledgedAtMs.get(endOffset)!)
    .sort((a, b) => a - b);
  const [p50, p99, max] = [0.5, 0.99, 1].map((share) => lags[Math.ceil(share * lags.length) - 1]!);
  console.log(`\nLag at ${formatNumber(rate / 1000)} MB/s: ${formatInteger(count)} records of 1 KB, to ${NODES} nodes`);
  console.log(`  median ${formatInteger(p50!)} ms, maximum ${formatInteger(max!)} ms`);
  const isMet = p99! < 1000 && rate >= 0.98 * BYTES_PER_MS;
  console.log(formatVerdict("p99", `${formatInteger(p99!)} ms`, "under 1,000 ms at 10 MB/s", isMet));
}
