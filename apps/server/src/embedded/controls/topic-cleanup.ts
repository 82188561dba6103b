/** The controls that remove data from a topic: deleting, emptying and compacting it. */

import { type LocalReplica, localReplicas } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import { deleteTopics, errorCodes, metadata } from "@chronik/kafka-protocol";
import { howToUnprotect } from "@chronik/kafka-protocol/internal";
import { ControlError, formatValue, invalid } from "./control-error.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError, pause, withRetries } from "./retry.ts";
import type { Testbed } from "./testbed.ts";
import { partitionsOf } from "./topic-partitions.ts";

const TIMEOUT_MS = 30_000;
/** The markers of a transaction are written shortly after its producer gets the response to the commit. */
const MARKERS_WAIT_MS = 2000;

type Context = Pick<Testbed, "nodes" | "signal">;

/** Resolves when no responsive node knows the topic. */
export async function deleteTopic({ nodes, signal }: Context, name: string): Promise<void> {
  const { topicId } = await describeTopic(nodes, name);
  const { responses } = await nodes.requestAny(deleteTopics, {
    topics: [{ name: null, topicId }],
    timeoutMs: TIMEOUT_MS,
  });
  expectNoError(`topic ${name} cannot be deleted`, responses[0]!);
  for (const nodeId of nodes.responsive) {
    await withRetries(signal, async () => {
      const { topics } = await nodes.request(nodeId, metadata, { topics: [{ name }], allowAutoTopicCreation: false });
      // Compare the id, because a client may already have created the topic again.
      if (topics[0]?.topicId === topicId) throw new ControlError("NOT_NOW", `node ${nodeId} still has topic ${name}`);
    });
  }
}

/** Advances the log start offset of every partition to its high watermark. */
export async function emptyTopic({ nodes, signal }: Context, topic: string): Promise<void> {
  await describeTopic(nodes, topic);
  await withRetries(signal, async () => {
    for (const { partition, leader } of await partitionsOf(nodes, topic)) {
      const errorCode = await nodes.call<number>(leader, (broker, done) => {
        const replica = localReplicas(broker, topic).find((each) => each.partition === partition);
        if (replica === undefined) done(errorCodes.NOT_LEADER_OR_FOLLOWER);
        else replica.deleteRecords(nodeClock.monotonicMs() + TIMEOUT_MS, done);
      });
      const errorMessage =
        errorCode === errorCodes.POLICY_VIOLATION ? `the topic is protected; ${howToUnprotect(topic)}` : null;
      expectNoError(`partition ${topic}-${partition} cannot be emptied`, { errorCode, errorMessage });
    }
  });
}

/** Compacts the replicas on all responsive nodes, so that the result survives a leader change. */
export async function compactTopic(context: Context, topic: string): Promise<void> {
  const { nodes, signal } = context;
  await describeTopic(nodes, topic);
  await withRetries(signal, async () => {
    const unavailable = (await partitionsOf(nodes, topic)).find(({ leader }) => !nodes.responsive.includes(leader));
    if (unavailable !== undefined)
      throw new ControlError("NOT_NOW", `the responsible node ${unavailable.leader} is not running in this process`);
  });
  await Promise.all(nodes.responsive.map((nodeId) => compactOnNode(context, nodeId, topic)));
}

async function compactOnNode({ nodes, signal }: Context, nodeId: number, topic: string): Promise<void> {
  const replicas = await nodes.call<LocalReplica[]>(nodeId, (broker, done) => done(localReplicas(broker, topic)));
  if (replicas.some(({ isCompactable }) => !isCompactable)) {
    const advice = 'it needs "cleanup.policy": "compact", and log.cleaner.enable must not be false';
    throw new ControlError("REFUSED", `topic ${topic} cannot be compacted: ${advice}`);
  }
  const nameOf = ({ partition }: LocalReplica) => `partition ${topic}-${partition}`;
  const busy = (replica: LocalReplica) => new ControlError("NOT_NOW", `${nameOf(replica)} is busy on node ${nodeId}`);
  const endOffsets = new Map<LocalReplica, number>();
  for (const replica of replicas) {
    for (const endMs = performance.now() + MARKERS_WAIT_MS; replica.hasOpenTransaction; await pause(signal)) {
      if (performance.now() > endMs)
        throw new ControlError("REFUSED", `${nameOf(replica)} has an open transaction; commit or abort it first`);
    }
    await withRetries(signal, async () => {
      const endOffset = await nodes.call<number | null>(nodeId, (_, done) => done(replica.roll()));
      if (endOffset === null) throw busy(replica);
      endOffsets.set(replica, endOffset);
    });
  }
  const failure = await nodes.call<Error | null>(nodeId, (broker, done) => broker.checkpoint(done));
  if (failure !== null) throw failure;
  for (const [replica, endOffset] of endOffsets) {
    // A pass ends early if its keys do not fit in log.cleaner.dedupe.buffer.size.
    while (!replica.isCompactedTo(endOffset)) {
      await withRetries(signal, async () => {
        const error = await nodes.call<Error | null>(nodeId, (_, done) => {
          if (!replica.compact(endOffset, done)) done(busy(replica));
        });
        if (error !== null) throw error;
      });
    }
  }
}

/** @throws ControlError if the topic does not exist or is internal. */
async function describeTopic(nodes: LocalNodes, name: string): Promise<{ readonly topicId: string }> {
  if (typeof name !== "string") throw invalid(`topic must be a topic name, not ${formatValue(name)}`);
  const [found] = (await nodes.requestAny(metadata, { topics: [{ name }], allowAutoTopicCreation: false })).topics;
  if (found === undefined || found.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION)
    throw new ControlError("REFUSED", `there is no topic ${name}`);
  expectNoError(`topic ${name}`, found);
  if (found.isInternal) throw new ControlError("REFUSED", `topic ${name} is internal and cannot be changed`);
  return found;
}
