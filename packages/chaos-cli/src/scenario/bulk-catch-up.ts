import { setTimeout as sleep } from "node:timers/promises";
import { BulkProducer } from "../bulk-producer.ts";
import { NODE_IDS } from "../cluster.ts";
import { megabytes } from "../process-usage.ts";
import { ms, type RunResult } from "../report.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const ISR_MS_MAX = 60_000;
/** Generous, to allow for a busy machine. */
const CATCH_UP_MS_PER_GB_MAX = 300_000;
/** Covers both writing the data and catching up. */
const MINUTES_PER_GB_MAX = 10;
const WARM_UP_MS = 5000;
const MEASURE_MS = 20_000;
const POLL_MS = 100;
/** Slightly below the default batch size limit. */
const VALUE_BYTES = 1_000_000;
const GB = 1e9;
/** On two cores, producers write about ten more gigabytes across three nodes while the follower copies one. */
const DISK_GB_PER_GB = 11;
const DISK_GB_MIN = 12;

/** Measures the impact on producers while a follower that lags by gigabytes catches up. */
export function bulkCatchUp(gigabytes: number): Scenario {
  return {
    name: "catch-up",
    stepCount: 5,
    minutesMax: 10 + gigabytes * MINUTES_PER_GB_MAX,
    diskBytes: (DISK_GB_MIN + gigabytes * DISK_GB_PER_GB) * GB,
    measure: "restart to back in sync",
    run: (context) => run(context, gigabytes),
  };
}

async function run({ cluster, client, steps, run: name, signal }: RunContext, gigabytes: number): Promise<RunResult> {
  const topic = `catch-up-${name}`;
  steps.step(`start three nodes: ${cluster.bootstrapServers.join(", ")}`);
  await cluster.start();
  await client.createTopic(topic);
  const [first] = await cluster.waitForSync(topic);
  const follower = NODE_IDS.find((nodeId) => nodeId !== first!.leader)!;
  const inSync = (what: string, timeoutMs: number, is: boolean) =>
    cluster.waitForPartition(topic, { what, timeoutMs, is: ({ isr }) => isr.includes(follower) === is });
  const producer = new BulkProducer({
    topic,
    valueBytes: VALUE_BYTES,
    leader: async () => {
      const { leader } = await cluster.waitForPartition(topic, {
        what: "a leader",
        timeoutMs: ISR_MS_MAX,
        is: (partition) => partition.leader > 0,
      });
      return cluster.address(leader);
    },
  });
  /** Measures bytes per millisecond until `work` resolves. */
  const rateDuring = async (work: Promise<unknown>) => {
    const fromMs = performance.now();
    const fromBytes = producer.ackedBytes;
    await work;
    return (producer.ackedBytes - fromBytes) / (performance.now() - fromMs);
  };

  await sleep(WARM_UP_MS, undefined, { signal });
  const before = await rateDuring(sleep(MEASURE_MS, undefined, { signal }));
  steps.step(`three replicas in sync: ${show(before)} acknowledged`);

  await cluster.kill([follower]);
  await inSync(`node ${follower} to leave the ISR`, ISR_MS_MAX, false);
  const missed = producer.ackedBytes + gigabytes * GB;
  const alone = await rateDuring(
    (async () => {
      while (producer.ackedBytes < missed) await sleep(POLL_MS, undefined, { signal });
    })(),
  );
  steps.step(`node ${follower} is down and ${gigabytes} GB behind: ${show(alone)}`);

  const restartedMs = performance.now();
  await cluster.start([follower]);
  const rejoining = inSync(
    `node ${follower} to be in the ISR again`,
    Math.max(1, gigabytes) * CATCH_UP_MS_PER_GB_MAX,
    true,
  );
  const during = await rateDuring(rejoining);
  const tookMs = performance.now() - restartedMs;
  steps.step(
    `during catch-up: ${show(during)}, ${percent(during / before)} of the baseline; in sync after ${ms(tookMs)}`,
  );

  const peaks = cluster.nodeIds.map((nodeId) => cluster.usage(nodeId)?.residentBytesPeak ?? 0);
  await producer.stop();
  const memory = peaks.includes(0) ? "available only on Linux" : peaks.map(megabytes).join(", ");
  steps.step(`peak memory per node: ${memory}`);
  const summary =
    `producers kept ${percent(during / before)} of their throughput while the follower copied ` +
    `${gigabytes} GB in ${ms(tookMs)}`;
  return { passed: true, summary, tookMs, details: { follower, gigabytes, before, alone, during, peaks } };
}

function show(bytesPerMs: number): string {
  return `${(bytesPerMs / 1000).toFixed(1)} MB/s`;
}

function percent(ratio: number): string {
  return `${Math.round(100 * ratio)} %`;
}
