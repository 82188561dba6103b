import { alterPartitionReassignments, encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { hostOf } from "@chronik/simulator/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { ClusterClient } from "../client/cluster-client.ts";
import { produceBody, reassignBody } from "../client/request-bodies.ts";
import type { AccidentContext } from "./accident-context.ts";
import type { Accident } from "./fault-plan.ts";
import { until } from "./until.ts";
import { TABLE_TOPIC } from "./workload.ts";

/** A key that no other client writes, so nothing overwrites it after it is deleted. */
const KEY = Uint8Array.of(255);
const RETRY_MS = 100;
const ATTEMPTS_MAX = 20;
const FENCING_MS_MAX = 10_000;
const REMOVAL_MS_MAX = 10_000;

type Fault = Extract<Accident, { kind: "movedWhilePaused" }>;

/**
 * Suspends a follower of the compacted table topic, reassigns its replica away, deletes a key, and assigns the replica
 * back after the tombstone has had time to be compacted away. The node resumes without having seen the removal.
 *
 * @returns Null if the run has no such follower.
 */
export function movedWhilePaused(context: AccidentContext, fault: Fault): Task | null {
  const [partition] = context.view.partitionsOf(TABLE_TOPIC);
  const node = partition?.replicas.findLast((replica) => replica !== partition.leader);
  if (partition === undefined || node === undefined) return null;
  return removeAndReassign(context, { node, replicas: partition.replicas }, fault);
}

function* removeAndReassign(
  { world, view, workload }: AccidentContext,
  { node, replicas }: { readonly node: number; readonly replicas: readonly number[] },
  { awayMs, priorChanges }: Fault,
): Task {
  const { cluster, network } = world;
  const others = cluster.ids.filter((id) => id !== node);
  const client = new ClusterClient(workload.optionsForRole("operator"));
  client.follow(TABLE_TOPIC);
  yield* write(client, Uint8Array.of(1));
  cluster.machine(node).pause();
  // Reset its connections, because entries in the socket buffers would reveal the removal when it resumes.
  for (const other of others) network.reset(hostOf(node), hostOf(other), { skewMsMax: 0 });
  yield* until(() => view.image?.nodes.get(node)?.fenced === true, FENCING_MS_MAX);
  for (let count = 0; count < priorChanges; count++) yield* reassign(client, replicas);
  const remaining = replicas.filter((id) => id !== node);
  yield* reassign(client, remaining);
  yield* until(() => !view.partitionsOf(TABLE_TOPIC)[0]?.replicas.includes(node), REMOVAL_MS_MAX);
  yield* write(client, null);
  yield* sleep(awayMs);
  yield* reassign(client, replicas);
  // Repeating the request grows the metadata log until a snapshot has replaced both reassignments, if the plan has
  // frequent snapshots. Otherwise the node receives both in one append.
  const index = view.image?.appliedIndex ?? 0;
  const isInLog = (id: number) => (cluster.inspect(id)?.storage.raftLog.firstIndex() ?? 0) <= index;
  for (let count = 0; count < ATTEMPTS_MAX && others.some(isInLog); count++) yield* reassign(client, replicas);
  cluster.machine(node).resume();
  client.lifecycle.end();
}

function write(client: ClusterClient, value: Uint8Array | null): Task {
  return retry(client, (done) => {
    const leader = client.metadata.leader(TABLE_TOPIC, 0);
    if (leader === undefined) return done(false);
    const records = encodeBatch({ records: [{ timestamp: Math.floor(client.lifecycle.nowMs), key: KEY, value }] });
    const topic = { name: TABLE_TOPIC, topicId: client.metadata.topicId(TABLE_TOPIC) };
    client.send(leader.nodeId, {
      api: produce,
      body: () => produceBody(topic, 0, records),
      done: ({ body }) => done(body?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE),
    });
  });
}

function reassign(client: ClusterClient, replicas: readonly number[]): Task {
  return retry(client, (done) => {
    client.sendAny({
      api: alterPartitionReassignments,
      body: () => reassignBody(TABLE_TOPIC, 0, replicas),
      done: ({ body }) => done(body?.responses[0]?.partitions[0]?.errorCode === errorCodes.NONE),
    });
  });
}

/** Gives up after a few attempts: a cluster with two nodes or a high `min.insync.replicas` needs the suspended node. */
function* retry(client: ClusterClient, attempt: (done: (succeeded: boolean) => void) => void): Task {
  for (let count = 0; count < ATTEMPTS_MAX; count++) {
    const outcomes: boolean[] = [];
    attempt((succeeded) => outcomes.push(succeeded));
    yield* until(() => outcomes.length > 0, RETRY_MS + client.requestTimeoutMs);
    if (outcomes[0] === true) return;
    client.refresh();
    yield* sleep(RETRY_MS);
  }
}
