/** Compares a node's peak memory while it copies a backlog, and one of four times that size. */
import { formatMegabytes } from "../shared/output.ts";
import { awaitCopy, verifyCopy } from "./reader.ts";
import { formatVerdict, type Stage, startTarget } from "./stage.ts";
import { loadBacklog, randomBatch } from "./writer.ts";

const BYTES = 500e6;
const FACTOR = 4;
/** The peak also depends on when the garbage collector runs. */
const GROWTH_MAX = 1.2;

export async function measureMemory(stage: Stage): Promise<void> {
  console.log("\nPeak resident memory of one node");
  const basePeak = await measurePeak(stage, 1);
  const growth = (await measurePeak(stage, FACTOR)) / basePeak;
  const target = `no growth, which is at most ${GROWTH_MAX}×`;
  console.log(formatVerdict(`with ${FACTOR}× the backlog`, `${growth.toFixed(2)}×`, target, growth <= GROWTH_MAX));
}

async function measurePeak(stage: Stage, factor: number): Promise<number> {
  const backlog = await loadBacklog(stage, `backlog-${factor}`, [randomBatch(64, 1000)], factor * BYTES);
  await using target = await startTarget(stage, 1);
  await target.mirror(`start --topic ${backlog.topic} --yes`);
  await awaitCopy(target.client, backlog, stage.signal);
  const peak = target.nodes.usage(1)?.residentBytesPeak ?? Number.NaN;
  await verifyCopy(target.client, backlog, stage.signal);
  console.log(`  backlog of ${formatMegabytes(backlog.bytes)}: ${formatMegabytes(peak)}`);
  return peak;
}
