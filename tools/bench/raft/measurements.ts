/** The measurements of one turn. Each is the same for both systems. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Member } from "../../raft-node/cluster.ts";
import { until } from "../../raft-node/until.ts";
import { keyOf } from "./chronik-load.ts";
import type { BenchProcess, Cluster } from "./cluster.ts";
import type { CountingProxy } from "./counting-proxy.ts";
import { measurePeakGrowth } from "./memory.ts";
import { type BenchNode, type LoadResult, type Operation, RECORD_BYTES, SMALL_WRITES } from "./protocol.ts";

export const BACKGROUND_LOAD = { ...SMALL_WRITES, perSecond: 1000 };
const RECORDS_PER_FILL = 2000;
/** More than the 10,240 entries that hashicorp/raft keeps after a snapshot, so that a new node needs the snapshot. */
const LOG_ENTRIES_MIN = 12_000;
/** Half of the default `snapshotIntervalCommands`, and so the average log after a snapshot. */
const COMMANDS_SINCE_SNAPSHOT = 125_000;
const GROWTH_POLL_MS = 20;
const SETTLE_MS = 1000;
/** V8's young generation grows for a few seconds under the background load, whether or not a snapshot is taken. */
const WARM_UP_MS = 4000;

export interface Workload extends Operation {
  readonly clients: number;
  /** Divides the clients among the followers. Default: they are on the leader. */
  readonly isOnFollowers?: boolean;
}

export async function measureCallsPerSecond(cluster: Cluster, workload: Workload, seconds: number): Promise<number> {
  const { isOnFollowers, clients, ...operation } = workload;
  const leader = await cluster.leader();
  const followers = cluster.members.map((member) => member.process).filter((node) => node !== leader);
  const nodes = isOnFollowers ? followers : [leader];
  const forwardTo = isOnFollowers ? (await leader.call("status")).forwardingAddress : undefined;
  const load = { ...operation, clients: clients / nodes.length, forwardTo };
  await Promise.all(nodes.map((node) => node.call("startLoad", load)));
  await sleep(1000 * seconds, undefined, { signal: cluster.signal });
  const results = await Promise.all(nodes.map(stopLoad));
  return results.reduce((sum, result) => sum + result.successes / result.seconds, 0);
}

/** Appends at least this many small writes, and waits until every node has applied them. */
export async function appendWrites(cluster: Cluster, count: number): Promise<void> {
  const leader = await cluster.leader();
  const { appliedIndex } = await leader.call("status");
  await leader.call("startLoad", { ...SMALL_WRITES, clients: 256 });
  // In steps, so that the wait times out on a stall, and not on a slow machine.
  for (let grown = 0; grown < count;) {
    grown = await until("the log to grow", cluster.signal, async () => {
      const appended = (await leader.call("status")).appliedIndex - appliedIndex;
      return appended > grown && appended;
    });
    await sleep(GROWTH_POLL_MS);
  }
  await stopLoad(leader);
  await until("the followers to catch up", cluster.signal, async () => {
    return new Set((await cluster.statuses()).map((status) => status.appliedIndex)).size === 1;
  });
}

/** Takes a snapshot on the leader during the background load. */
export async function measureSnapshot(
  cluster: Cluster,
  stateBytes: number,
): Promise<{ pauseMs: number; growthBytes: number }> {
  const leader = await prepareState(cluster, stateBytes);
  await leader.call("startLoad", BACKGROUND_LOAD);
  await sleep(WARM_UP_MS);
  await stopLoad(leader);
  await leader.call("startLoad", BACKGROUND_LOAD);
  const growthBytes = await measurePeakGrowth(leader.pid, async () => {
    await takeSnapshot(leader, stateBytes);
    // The log may be truncated after the snapshot is reported as complete.
    await sleep(SETTLE_MS);
  });
  return { pauseMs: (await stopLoad(leader)).longestPauseMs, growthBytes };
}

/** Adds a node during the background load, and measures the time until it has caught up. */
export async function measureAdd(
  cluster: Cluster,
  stateBytes: number,
): Promise<{ seconds: number; elections: number }> {
  const leader = await prepareState(cluster, stateBytes);
  await takeSnapshot(leader, stateBytes);
  const { process: node, options } = await cluster.startNewNode();
  const { term } = await leader.call("status");
  await leader.call("startLoad", BACKGROUND_LOAD);
  const startMs = performance.now();
  await leader.call("add", { id: options.id, address: options.address });
  await untilRestored(cluster, node);
  const { appliedIndex } = await leader.call("status");
  await until("the new node to catch up", cluster.signal, async () => {
    return (await node.call("status")).appliedIndex >= appliedIndex;
  });
  const seconds = (performance.now() - startMs) / 1000;
  const elections = Math.max(...(await cluster.statuses()).map((status) => status.term)) - term;
  // An election may fail writes, and is reported in the table.
  if (elections === 0) await stopLoad(leader);
  return { seconds, elections };
}

/** Adds a node to an idle, proxied cluster, and returns all bytes between the nodes per byte of the snapshot. */
export async function measureTransfer(cluster: Cluster, proxy: CountingProxy, stateBytes: number): Promise<number> {
  const leader = await prepareState(cluster, stateBytes);
  const snapshotBytes = await takeSnapshot(leader, stateBytes);
  const { process: node, options } = await cluster.startNewNode();
  const bytesBefore = proxy.bytes;
  await leader.call("add", { id: options.id, address: options.address });
  await untilRestored(cluster, node);
  // Count any chunks that are sent again, too.
  await sleep(SETTLE_MS);
  const bytes = proxy.bytes - bytesBefore;
  if (bytes < stateBytes) throw new Error(`only ${bytes} bytes of a state of ${stateBytes} bytes crossed the proxy`);
  return bytes / snapshotBytes;
}

/** Creates the state, a snapshot of it on one follower, and a log after that. Returns that follower. */
export async function prepareRestart(cluster: Cluster, stateBytes: number): Promise<Member<BenchNode>> {
  const leader = await prepareState(cluster, stateBytes);
  const follower = cluster.members.find((member) => member.process !== leader)!;
  await takeSnapshot(follower.process, stateBytes);
  await appendWrites(cluster, COMMANDS_SINCE_SNAPSHOT);
  return follower;
}

/** Stops a follower during the background load. Returns the seconds from the start of its new process to a read. */
export async function measureRestart(
  cluster: Cluster,
  follower: Member<BenchNode>,
  stop: "close" | "kill",
): Promise<number> {
  const leader = await cluster.leader();
  if (leader === follower.process) throw new Error("the follower to restart has become the leader");
  await leader.call("startLoad", BACKGROUND_LOAD);
  await sleep(SETTLE_MS);
  if (stop === "close") await follower.process.call("close");
  await follower.process.kill();
  const startMs = performance.now();
  await cluster.restart(follower);
  const bytes = await follower.process.call("read", keyOf(0));
  const seconds = (performance.now() - startMs) / 1000;
  if (bytes !== BACKGROUND_LOAD.bytes) throw new Error(`the restarted node read a record of ${bytes} bytes`);
  await stopLoad(leader);
  return seconds;
}

/** Creates the state and a log on every node, and returns the leader. */
async function prepareState(cluster: Cluster, stateBytes: number): Promise<BenchProcess> {
  const leader = await cluster.leader();
  const records = Math.ceil(stateBytes / RECORD_BYTES);
  for (let first = 0; first < records; first += RECORDS_PER_FILL) {
    cluster.signal.throwIfAborted();
    await leader.call("fill", { first, count: Math.min(RECORDS_PER_FILL, records - first) });
  }
  // Otherwise a snapshot could reuse the memory of the fill's garbage. The writes return the heap to its working size.
  await leader.call("collectGarbage");
  await appendWrites(cluster, LOG_ENTRIES_MIN);
  return leader;
}

async function takeSnapshot(node: BenchProcess, stateBytes: number): Promise<number> {
  const bytes = await node.call("snapshot");
  if (bytes < stateBytes) throw new Error(`the snapshot of a state of ${stateBytes} bytes has only ${bytes} bytes`);
  return bytes;
}

async function untilRestored(cluster: Cluster, node: BenchProcess): Promise<void> {
  await until("the new node to restore a snapshot", cluster.signal, async () => {
    return (await node.call("status")).restores > 0;
  });
  const counts = (await cluster.statuses()).map((status) => status.records);
  if (new Set(counts).size > 1) throw new Error(`the nodes have different numbers of records: ${counts.join(", ")}`);
}

async function stopLoad(node: BenchProcess): Promise<LoadResult> {
  const result = await node.call("stopLoad");
  if (result.failures > 0) throw new Error(`${result.failures} calls failed; the node's log has the first error`);
  return result;
}
