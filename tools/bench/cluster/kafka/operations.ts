/* Loads in which several clients each repeat an operation of several requests. */
import { Brokers, type Node, openConnection } from "../../../../packages/chaos-cli/src/brokers.ts";
import type { Cluster } from "../../../../packages/chaos-cli/src/cluster.ts";
import { Kip890Client } from "../../../../packages/chaos-cli/src/transactions/kip890-client.ts";
import type { BenchContext, Result } from "./cases.ts";
import { RECORD_BYTES } from "./prebuilt.ts";

const CLIENTS = 8;
export const TRANSACTIONS_TOPIC = { name: "transactions", partitions: CLIENTS } as const;

/** Looks up each leader and coordinator once, as a real client does while the cluster is healthy. */
class CachingBrokers extends Brokers {
  readonly #nodes = new Map<string, Promise<Node>>();

  override leader(topic: string, partition: number): Promise<Node> {
    return this.#nodes.getOrInsertComputed(`leader ${topic} ${partition}`, () => super.leader(topic, partition));
  }

  override coordinator(kind: "group" | "transaction", key: string): Promise<Node> {
    return this.#nodes.getOrInsertComputed(`${kind} ${key}`, () => super.coordinator(kind, key));
  }
}

/** Each client commits transactions of one record to a partition of its own. */
export async function commitTransactions(cluster: Cluster, context: BenchContext): Promise<Result> {
  const topic = TRANSACTIONS_TOPIC.name;
  const value = "x".repeat(RECORD_BYTES);
  using cleanup = new DisposableStack();
  const clients = await Array.fromAsync({ length: CLIENTS }, async (_, index) => {
    const id = `producer-${index}`;
    // Waits for the transaction log, which the first request creates.
    await cluster.coordinator("transaction", id);
    return Kip890Client.open(cleanup.use(new CachingBrokers(cluster.access)), { id, topic, inputTopic: topic });
  });
  return await repeat(context, async (index) => {
    await clients[index]!.send(index, value);
    await clients[index]!.end("commit");
  });
}

/** Each client connects to a secure cluster, authenticates and disconnects. */
export function authenticate(cluster: Cluster, context: BenchContext): Promise<Result> {
  return repeat(context, async () => {
    const connection = await openConnection(cluster.access, cluster.address(1), context.signal);
    connection.retire();
  });
}

async function repeat({ seconds }: BenchContext, operate: (client: number) => Promise<void>): Promise<Result> {
  const startMs = performance.now();
  let operations = 0;
  await Promise.all(
    Array.from({ length: CLIENTS }, async (_, client) => {
      while (performance.now() - startMs < seconds * 1000) {
        await operate(client);
        operations++;
      }
    }),
  );
  return { value: (1000 * operations) / (performance.now() - startMs), bytes: Number.NaN, operations };
}
