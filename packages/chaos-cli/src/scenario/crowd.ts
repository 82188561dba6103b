import { produce } from "@chronik/kafka-protocol";
import type { Address } from "../address.ts";
import { clientOf, openConnection } from "../brokers.ts";
import type { CrowdOptions, CrowdSizes } from "../crowd/crowd.ts";
import { ProbeClient } from "../crowd/probe-client.ts";
import { RemoteCrowd, requireFiles } from "../crowd/remote-crowd.ts";
import { megabytes } from "../process-usage.ts";
import { baseOffsetOf, PRODUCE, produceRequestOf } from "../produce.ts";
import type { RunResult } from "../report.ts";
import type { RunContext, Scenario } from "./scenario.ts";

const PROBE_CLIENTS = 20;
const WARM_UP_MS = 8000;
/** The baseline is measured half before and half after the crowd, in case the machine's load changes. */
const CALM_MS = 20_000;
const CROWDED_MS = 20_000;
/**
 * Time for the buffers of stalled connections to fill, since until then they act like fast consumers. Also the time for
 * the node to notice that they have closed.
 */
const SETTLE_MS = 4000;
const CONNECT_MS_MAX = 60_000;
const RESPONSE_MS_MAX = 10_000;
const RATIO_MAX = 2;
/** Enough data for maximum-size fetch responses. */
const STORED_RECORDS = 4;
const STORED_BYTES = 500_000;

/** Measures the latency of normal clients among thousands of idle, slow and stalled connections. */
export function crowd(sizes: CrowdSizes): Scenario {
  return {
    name: "crowd",
    stepCount: 5,
    nodeCount: 1,
    overrides: ["default.replication.factor=1", "min.insync.replicas=1"],
    minutesMax: 3,
    measure: "99th percentile with the crowd",
    run: (context) => run(context, sizes),
  };
}

async function run(context: RunContext, sizes: CrowdSizes): Promise<RunResult> {
  requireFiles(sizes.idle + sizes.slow + sizes.deaf + sizes.steady);
  const { cluster, steps, signal } = context;
  steps.step(`start a node: ${cluster.bootstrapServers}`);
  await cluster.start();
  const broker = cluster.address(cluster.nodeIds[0]!);
  const topics = await createTopics(context, broker);
  const openProbe = async () => new ProbeClient(await openConnection(cluster.access, broker, signal), topics.probe);
  const probes = await Array.fromAsync({ length: PROBE_CLIENTS }, openProbe);
  const measure: Measure = async (forMs) =>
    (await Promise.all(probes.map((each) => each.measure(forMs, signal)))).flat();

  await measure(WARM_UP_MS);
  const before = await measure(CALM_MS / 2);
  steps.step(`${PROBE_CLIENTS} clients each produce a record and fetch it: ${describe(before)}`);
  const crowded = await measureAmong({ ...sizes, broker, topic: topics.crowd }, measure, context);
  await measure(SETTLE_MS);
  const after = await measure(CALM_MS / 2);
  steps.step(`after the crowd disconnected: ${describe(after)}`);
  for (const each of probes) each.close();
  return judge([...before, ...after], crowded);
}

/** Returns the round-trip times, in milliseconds, of the normal clients during this period. */
type Measure = (forMs: number) => Promise<number[]>;

async function createTopics({ client, run: name }: RunContext, broker: Address) {
  const topics = { probe: `probe-${name}`, crowd: `crowd-${name}` };
  for (const topic of Object.values(topics)) await client.createTopic(topic, 1, 1);
  using producer = clientOf(broker);
  const request = produceRequestOf(topics.crowd, STORED_BYTES);
  const options = { versionMax: PRODUCE.version, timeoutMs: RESPONSE_MS_MAX };
  for (let count = 0; count < STORED_RECORDS; count++)
    baseOffsetOf(await producer.requestAny(produce, request, options));
  return topics;
}

async function measureAmong(
  options: CrowdOptions,
  measure: Measure,
  { cluster, steps, signal }: RunContext,
): Promise<number[]> {
  const crowd = await RemoteCrowd.connect(options, { timeoutMs: CONNECT_MS_MAX, signal });
  try {
    steps.step(
      `added connections: ${options.idle} idle, ${options.slow} sending slowly, ${options.steady} reading ` +
        `slowly, ${options.deaf} not reading`,
    );
    await measure(SETTLE_MS);
    const times = await measure(CROWDED_MS);
    const { idle, slow, steady, deaf } = await crowd.count();
    const usage = cluster.usage(cluster.nodeIds[0]!);
    const memory = usage === undefined ? "" : `; peak node memory ${megabytes(usage.residentBytesPeak)}`;
    steps.step(`with the crowd: ${describe(times)}; still connected: ${idle}, ${slow}, ${steady} and ${deaf}${memory}`);
    if (idle < options.idle) throw new Error(`the node closed ${options.idle - idle} idle connections`);
    if (steady < options.steady)
      throw new Error(`the node closed ${options.steady - steady} connections that were reading slowly but steadily`);
    return times;
  } finally {
    await crowd.disconnect();
  }
}

/** Compares round-trip times in milliseconds without and with the crowd. */
export function judge(calm: readonly number[], crowded: readonly number[]): RunResult {
  const calmMs = percentile99(calm);
  const crowdedMs = percentile99(crowded);
  const ratio = crowdedMs / calmMs;
  const summary =
    `99th percentile ${calmMs.toFixed(1)} ms alone, ${crowdedMs.toFixed(1)} ms in the crowd: × ` +
    `${ratio.toFixed(2)} (limit ${RATIO_MAX})`;
  return { passed: ratio <= RATIO_MAX, summary, tookMs: crowdedMs, details: { calmMs, crowdedMs, ratio } };
}

function describe(times: readonly number[]): string {
  return `${times.length} round trips, 99th percentile ${percentile99(times).toFixed(1)} ms`;
}

function percentile99(times: readonly number[]): number {
  const sorted = [...times].sort((a, b) => a - b);
  return sorted[Math.ceil(sorted.length * 0.99) - 1] ?? Number.NaN;
}
