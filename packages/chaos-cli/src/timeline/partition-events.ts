/** Derives timeline events from Metadata responses, for a cluster whose logs are out of reach. */
import { setTimeout as sleep } from "node:timers/promises";
import type { ReportedEvent } from "@chronik/console/timeline/reported-events";
import type { ExternalCluster } from "../external/external-cluster.ts";
import type { KafkaClient } from "../kafka-client.ts";
import type { PartitionMetadata } from "../partition-metadata.ts";
import type { RunRecorder } from "./run-recorder.ts";

const POLL_MS = 100;

interface Watch {
  readonly cluster: ExternalCluster;
  readonly client: KafkaClient;
  readonly recorder: RunRecorder;
  readonly signal: AbortSignal;
}

/** Records the changes of the leaders and ISRs of the run's topics, until the signal is aborted. */
export async function watchPartitions({ cluster, client, recorder, signal }: Watch): Promise<void> {
  const known = new Map<string, PartitionMetadata>();
  recorder.addNodes(cluster.nodeIds);
  // Nodes learn of a change at different times, so the source changes only when it fails.
  let source = 0;
  for (; !signal.aborted; await sleep(POLL_MS)) {
    for (const topic of client.own.topics) {
      const nodeId = cluster.nodeIds[source % cluster.nodeIds.length]!;
      const isUsable = cluster.responsiveNodes().includes(nodeId);
      const [view] = await Promise.allSettled(isUsable ? [cluster.partitions(topic, nodeId)] : []);
      if (view?.status !== "fulfilled") {
        source++;
        continue;
      }
      for (const partition of view.value) {
        const name = `${topic}-${partition.partition}`;
        const before = known.get(name) ?? partition;
        if (partition.leaderEpoch < before.leaderEpoch) continue;
        for (const event of changesOf(name, before, partition)) recorder.add(event);
        known.set(name, partition);
      }
    }
  }
}

/** Returns the events that lead from one state of a partition to the next. */
function changesOf(
  name: string,
  before: PartitionMetadata,
  { leader, leaderEpoch, isr }: PartitionMetadata,
): Omit<ReportedEvent, "atMs">[] {
  const events: Omit<ReportedEvent, "atMs">[] = [];
  if (leader !== before.leader) {
    const text = `leader changed: ${name}, leader=${leader}, leaderEpoch=${leaderEpoch}`;
    const offline = { node: before.leader, text: `partition offline: ${name}` };
    events.push({ kind: "leader", ...(leader < 0 ? offline : { node: leader, text }) });
  }
  for (const node of before.isr.filter((one) => !isr.includes(one))) {
    events.push({ kind: "isr", node, text: `ISR shrunk: ${name}, removed=${node}` });
  }
  for (const node of isr.filter((one) => !before.isr.includes(one))) {
    events.push({ kind: "isr", node, text: `ISR expanded: ${name}, added=${node}` });
  }
  return events;
}
