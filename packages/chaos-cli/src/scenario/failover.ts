import { formatAddress } from "@chronik/common";
import { AckedProducer } from "../acked-producer.ts";
import type { ClusterUnderTest } from "../cluster-under-test.ts";
import type { PartitionMetadata } from "../partition-metadata.ts";
import { ms, type RunResult } from "../report.ts";
import { formatVerdict, judge, lossOf } from "../verdict.ts";
import { watchForHandover } from "./handover.ts";
import { type PortableContext, type PortableScenario, prepareCluster, type Scenario } from "./scenario.ts";

const RECORDS_BEFORE = 50;
const RECORDS_AFTER = 50;
const LOCAL_LEADER_MS_MAX = 30_000;

const portable: PortableScenario = {
  name: "failover",
  stepCount: 7,
  measure: "kill to first new ack",
  impact: "kills one node, and starts it again at the end",
  commands: ["kill", "start"],
  run,
};

/** Kills a partition leader, and verifies that no acknowledged record is lost, duplicated or reordered. */
export const failover: Scenario = portable;

async function run(context: PortableContext): Promise<RunResult> {
  const { cluster, client, steps, run: name, prefix = "" } = context;
  const topic = `${prefix}failover-${name}`;
  await prepareCluster(context);

  await client.createTopic(topic);
  const before = (await cluster.waitForSync(topic))[0]!;
  steps.step(
    `node ${before.leader} leads ${topic}, leader epoch ${before.leaderEpoch}, in sync: ${before.isr.join(", ")}`,
  );

  // If a kill cuts the power, the leader's connections stay open, and the producer must find its way past them.
  const connected = await client.impatientProducer(otherServers(cluster, before.leader));
  const producer = new AckedProducer(connected, { topic, run: name, timeoutMs: cluster.waitMsMax });
  client.describeLoss(topic, () => lossOf(judge(producer.acked, [])));
  const verify = async () => {
    const verdict = judge(producer.acked, await client.consumeAll(topic, name), client);
    if (verdict.passed) await client.consumeInGroup(topic, cluster.waitMsMax);
    return verdict;
  };
  for (let sent = 0; sent < RECORDS_BEFORE; sent += 5) await producer.send(5);
  steps.step(`produced ${RECORDS_BEFORE} records with acks=${client.acks}`);

  const early = await verify();
  steps.step(`consumed them: ${formatVerdict(early)}`);

  const logEnd = { topic, leader: before.leader, offset: producer.acked.at(-1)!.offset! + 1 };
  const checkCrashed = cluster.external && (await watchForHandover(cluster, logEnd, context.signal));
  await cluster.kill([before.leader]);
  const killedMs = cluster.faultMs;
  steps.step(`kill -9 of node ${before.leader}`);
  const [tookMs, [after, electedMs]] = await Promise.all([
    producer.send(1).then(() => performance.now() - killedMs),
    awaitSuccessor(cluster, { topic, before, sinceMs: killedMs }),
  ]);
  await checkCrashed?.();
  const election =
    `node ${after.leader} is the new leader, leader epoch ${after.leaderEpoch}, ` + `seen after ${ms(electedMs)}`;
  steps.step(`${election}; first new ack after ${ms(tookMs)}`);

  for (let sent = 1; sent < RECORDS_AFTER; sent += 7) await producer.send(7);
  const late = await verify();
  steps.step(`produced ${RECORDS_AFTER} more, consumed all: ${formatVerdict(late)}`);

  const complete = late.acked === RECORDS_BEFORE + RECORDS_AFTER;
  const earlier = early.passed ? "" : `; before the kill: ${formatVerdict(early)}`;
  return {
    passed: early.passed && late.passed && complete,
    summary: `${formatVerdict(late)}, first new ack ${ms(tookMs)} after the kill${earlier}`,
    tookMs,
    details: { electedMs, before, after, early, late },
  };
}

/** Returns the addresses of all nodes but one. */
export function otherServers(cluster: ClusterUnderTest, nodeId: number): string[] {
  return cluster.nodeIds.filter((other) => other !== nodeId).map((other) => formatAddress(cluster.address(other)));
}

/** Waits for a new leader. Returns the partition's new state and the elapsed time. */
export async function awaitSuccessor(
  cluster: ClusterUnderTest,
  { topic, before, sinceMs }: { topic: string; before: PartitionMetadata; sinceMs: number },
): Promise<[PartitionMetadata, electedMs: number]> {
  const after = await cluster.waitForPartition(topic, {
    what: `a leader of ${topic} other than node ${before.leader}, with a later epoch`,
    timeoutMs: cluster.external ? cluster.waitMsMax : LOCAL_LEADER_MS_MAX,
    is: ({ leader, leaderEpoch }) => leader >= 0 && leader !== before.leader && leaderEpoch > before.leaderEpoch,
  });
  return [after, performance.now() - sinceMs];
}
