import { setTimeout as sleep } from "node:timers/promises";
import { EARLIEST } from "@chronik/client";
import { AckedProducer } from "../acked-producer.ts";
import { Cluster } from "../cluster.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import { SetupError } from "../failure.ts";
import { Load, RECORDS_PER_REQUEST } from "../load.ts";
import { ms, type RunResult } from "../report.ts";
import { formatVerdict, judge, lossOf } from "../verdict.ts";
import { waitFor } from "../wait-for.ts";
import { CommittingConsumer } from "./committing-consumer.ts";
import { type PortableContext, type PortableScenario, prepareCluster, type Scenario } from "./scenario.ts";

/** Minimum numbers of acknowledged records and offset commits before the kill. */
const ACKED_MIN = 200;
const COMMITS_MIN = 10;
/** The load continues briefly after the restart, with the producer's existing sequence numbers. */
const POST_RESTART_MS = 500;
/** A node that neither refuses a connection nor responds within this time counts as down. */
const SILENCE_MS = 5000;

const portable: PortableScenario = {
  name: "cold",
  stepCount: 6,
  measure: "restart to first new ack",
  impact: "kills ALL nodes at once, and starts them again",
  commands: ["kill", "start"],
  run,
};

/** Kills all nodes at once under load, and verifies that everything acknowledged survives the restart. */
export const cold: Scenario = portable;

async function run(context: PortableContext): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "", signal } = context;
  const topic = `${prefix}cold-${name}`;
  const groupId = `${topic}-group`;
  await prepareCluster(context);
  await client.createTopic(topic);
  await cluster.waitForSync(topic);

  const producer = new AckedProducer(await client.producer(), { topic, run: name });
  client.describeLoss(topic, () => lossOf(judge(producer.acked, [])));
  const load = new Load(producer);
  const commits = await CommittingConsumer.start(await client.consumer(groupId), topic);
  const warm = { what: "records to be acknowledged and offsets to be committed", timeoutMs: cluster.waitMsMax, signal };
  await waitFor(warm, async () => (load.countAcked() >= ACKED_MIN && commits.count >= COMMITS_MIN ? true : undefined));
  const termBefore = await largestTerm(cluster);
  const before = (await cluster.waitForSync(topic))[0]!;
  steps.step(`${load.countAcked()} records acknowledged, offset ${commits.acknowledged} committed; the load continues`);

  await cluster.kill();
  commits.freeze();
  const { acknowledged, attempted } = commits;
  const ackedBefore = load.countAcked();
  await checkAllDown(cluster);
  steps.step(`kill -9 of all nodes at once, with ${ackedBefore} records acknowledged`);

  const restartedMs = performance.now();
  const sinceRestart = () => performance.now() - restartedMs;
  // The acknowledgment of the request that was in flight may be from before the kill.
  const newAck = async () => (load.countAcked() > ackedBefore + RECORDS_PER_REQUEST ? sinceRestart() : undefined);
  const [readyMs, tookMs] = await Promise.all([
    cluster.start().then(sinceRestart),
    waitFor({ what: "a new ack", timeoutMs: 2 * cluster.waitMsMax, signal }, newAck),
  ]);
  steps.step(`restarted: all ready after ${ms(readyMs)}, first new ack after ${ms(tookMs)}`);

  const committed = await client.committedOffset(topic, groupId, cluster.waitMsMax);
  const termAfter = await largestTerm(cluster);
  const after = (await cluster.waitForSync(topic))[0]!;
  const problems = [
    ...offsetProblems(topic, { committed, acknowledged, attempted }),
    ...((termAfter ?? 0) < (termBefore ?? 0) ? [`the term went back from ${termBefore} to ${termAfter}`] : []),
    ...(after.leaderEpoch <= before.leaderEpoch
      ? [`the leader epoch went from ${before.leaderEpoch} to ${after.leaderEpoch}`]
      : []),
  ];
  const terms = termBefore === undefined ? "" : `term ${termBefore} → ${termAfter}, `;
  const kept = `committed offset ${committed}, ${terms}leader epoch ${before.leaderEpoch} → ${after.leaderEpoch}`;
  steps.step(problems.length === 0 ? `preserved: ${kept}` : `NOT preserved: ${problems.join("; ")}`);

  await sleep(POST_RESTART_MS, undefined, { signal });
  await load.stop();
  const verdict = judge(producer.acked, await client.consumeAll(topic, name), client);
  if (verdict.passed) await client.consumeInGroup(topic, cluster.waitMsMax);
  steps.step(`consumed all: ${formatVerdict(verdict)}`);
  return {
    passed: verdict.passed && problems.length === 0,
    ...(problems.length > 0 && { failure: "data" }),
    summary: [formatVerdict(verdict), ...problems].join("; "),
    tookMs,
    details: {
      readyMs,
      ackedBefore,
      acknowledged,
      attempted,
      committed,
      termBefore,
      termAfter,
      before,
      after,
      verdict,
    },
  };
}

/** Compares the group's offset after the restart with the consumer's commits before it. */
export function offsetProblems(
  topic: string,
  { committed, acknowledged, attempted }: Record<"committed" | "acknowledged" | "attempted", number>,
): string[] {
  // KafkaJS commits this value itself after OFFSET_OUT_OF_RANGE, so the coordinator is not at fault.
  if (committed === EARLIEST) return [`the log of ${topic} lost records that the consumer had already read`];
  if (committed >= acknowledged && committed <= attempted) return [];
  return [`the group's offset for ${topic} partition 0 is ${committed}, but ${acknowledged} was committed`];
}

/** @throws Error if a supervisor has restarted one node before a slow command killed the last. */
async function checkAllDown(cluster: ClusterUnderTest): Promise<void> {
  const views = await Promise.allSettled(cluster.nodeIds.map((nodeId) => cluster.view(nodeId, SILENCE_MS)));
  const nodeId = cluster.nodeIds.find((_, index) => views[index]!.status === "fulfilled");
  if (nodeId === undefined) return;
  throw new SetupError(
    `node ${nodeId} was back before all nodes were down; make its supervisor wait longer to restart it`,
  );
}

/** Returns undefined for a cluster that was already running, because the term is read from Chronik's admin listener. */
async function largestTerm(cluster: ClusterUnderTest): Promise<number | undefined> {
  if (!(cluster instanceof Cluster)) return undefined;
  return Math.max(...(await Promise.all(cluster.nodeIds.map((nodeId) => cluster.raftTerm(nodeId)))));
}
