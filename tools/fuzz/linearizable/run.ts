/** One run: clients and faults on a new cluster. */
import { mkdirSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "@chronik/testkit";
import { until } from "../../raft-node/until.ts";
import { Clients } from "./clients.ts";
import { Cluster } from "./cluster.ts";
import { injectFault, PADDING_BYTES } from "./faults.ts";
import type { Fault } from "./schedule.ts";

export interface RunOptions {
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly seed: number;
  /** The minimum. Clients continue until the last fault is over. */
  readonly operations: number;
  readonly faults: readonly Fault[];
  /** Whether clients send request ids. */
  readonly deduplicates: boolean;
}

export interface RunResult extends Pick<Clients, "history" | "retries"> {
  /** The final state, which all nodes have. */
  readonly digest: string;
  /** The final version of the state machine. */
  readonly version: number;
}

/** Records a history. Throws if a node fails or diverges, the cluster does not recover, or the final states differ. */
export async function run(options: RunOptions): Promise<RunResult> {
  mkdirSync(options.directory);
  await using cluster = new Cluster(options.directory, options.signal);
  try {
    await cluster.bootstrap();
    const create = { command: { kind: "create", paddingBytes: PADDING_BYTES }, requestId: "create" } as const;
    await cluster.request("the schema", new SeededRandom(0), cluster.members, (node) => node.call("submit", create));
    const clients = new Clients(cluster, options.deduplicates);
    await Promise.all([clients.run(options.seed), injectFaults(cluster, clients, options).then(() => clients.stop())]);
    const { history, retries } = clients;
    return { history, retries, digest: await commonDigest(cluster), version: cluster.version };
  } catch (error) {
    // A crash of a node explains the errors that follow it.
    throw cluster.signal.aborted ? cluster.signal.reason : error;
  }
}

/** Spreads the faults over the operations. */
async function injectFaults(cluster: Cluster, clients: Clients, { faults, operations }: RunOptions): Promise<void> {
  const untilOperations = async (count: number): Promise<void> => {
    while (clients.history.length < count) await sleep(10, undefined, { signal: cluster.signal });
  };
  for (const [index, { kind, seed }] of faults.entries()) {
    await untilOperations((operations * (index + 1)) / (faults.length + 1));
    const time = new Date().toISOString();
    console.error(
      `${time} fault ${index + 1} of ${faults.length}, after ${clients.history.length} operations: ${kind}`,
    );
    await injectFault(kind, cluster, clients, new SeededRandom(seed));
  }
  await cluster.untilHealthy();
  await untilOperations(Math.max(operations, clients.history.length + 100));
}

/** Polls, because a request that its client abandoned may still be applied between the reads of two nodes. */
async function commonDigest(cluster: Cluster): Promise<string> {
  let digests: string[] = [];
  return until("all nodes to have the same state", cluster.signal, async () => {
    digests = await Promise.all(cluster.members.map((member) => member.process.call("digest")));
    return new Set(digests).size === 1 && digests[0];
  }).catch((error: Error) => {
    throw new Error(`${error.message}: ${digests.join("; ")}`);
  });
}
