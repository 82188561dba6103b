import {
  ClientError,
  type Cluster,
  fenceProducer,
  findOpenTransactions,
  findPartitions,
  findTransaction,
  findTransactions,
  keyOf,
  type OpenTransaction,
  type TopicPartition,
  type Transaction,
  writeAbortMarker,
} from "@chronik/client";
import { UsageError } from "@chronik/common";
import type { ConfirmFlags } from "../confirm.ts";
import { type DestructiveChange, previewAndApply } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, formatTime, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface ListTransactionsFlags extends CommandFlags {
  readonly open?: true;
  readonly hanging?: true;
  readonly topic: readonly string[];
}

export interface AbortFlags extends CommandFlags, ConfirmFlags {
  readonly topic?: string;
  readonly partition?: number;
  readonly startOffset?: number;
}

const COLUMNS: Columns<Transaction> = {
  "TRANSACTIONAL ID": ({ transactionalId }) => transactionalId,
  STATE: ({ state }) => state,
  "PRODUCER ID": ({ producerId }) => producerId,
  STARTED: ({ startTime }) => formatTime(startTime),
  PARTITIONS: ({ partitions }) => partitions.length,
};

const OPEN_COLUMNS: Columns<OpenTransaction> = {
  TOPIC: ({ topic }) => topic,
  PARTITION: ({ partition }) => partition,
  "START OFFSET": ({ startOffset }) => startOffset,
  "PRODUCER ID": ({ producerId }) => producerId,
  "TRANSACTIONAL ID": ({ transactionalId }) => transactionalId ?? "-",
  "LAST RECORD": ({ lastTimestamp }) => formatTime(lastTimestamp),
  HANGING: ({ hanging }) => (hanging ? "yes" : "no"),
};

/** `chronik transactions list`. */
export function listTransactionsCommand(flags: ListTransactionsFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    if (!flags.open && !flags.hanging && flags.topic.length === 0) {
      printTable(output, flags, await findTransactions(cluster), COLUMNS);
      return 0;
    }
    const open = await findOpenTransactions(cluster, await partitionsToScan(cluster, flags.topic));
    const shown = open.filter(({ hanging }) => hanging || !flags.hanging);
    printTable(output, flags, shown, OPEN_COLUMNS);
    warnOfHiddenIds(shown);
    return 0;
  });
}

/** `chronik transactions describe`. */
export function describeTransactionsCommand(
  ids: readonly string[],
  flags: CommandFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    for (const id of ids) {
      const found = await findTransaction(cluster, id);
      const lines = [
        `transactional id ${id}: ${found.state}`,
        `producer id ${found.producerId}, epoch ${found.producerEpoch}, coordinator node ${found.coordinator}`,
        `started: ${formatTime(found.startTime)}, timeout: ${found.timeoutMs} ms`,
        `partitions: ${found.partitions.map(keyOf).join(", ") || "none"}`,
        "",
      ];
      printOutcome(output, flags, lines, found);
    }
    return 0;
  });
}

/** `chronik transactions abort`. */
export async function abortTransactionCommand(
  id: string | undefined,
  flags: AbortFlags,
  output: Output,
): Promise<number> {
  const { topic, partition, startOffset } = flags;
  if (id !== undefined && (topic ?? partition ?? startOffset) === undefined) {
    return withAdminCluster(flags, async (cluster) => previewAndApply(await planFencing(cluster, id), flags, output));
  }
  if (id !== undefined || topic === undefined || partition === undefined || startOffset === undefined) {
    throw new UsageError("specify either a transactional id, or all of --topic, --partition and --start-offset");
  }
  return withAdminCluster(flags, async (cluster) => {
    return previewAndApply(await planMarker(cluster, { topic, partition }, startOffset), flags, output);
  });
}

async function planFencing(cluster: Cluster, id: string): Promise<DestructiveChange<Transaction>> {
  const found = await findTransaction(cluster, id);
  if (found.state !== "Ongoing") {
    throw new ClientError("REFUSED", `transactional id ${id} has no transaction to abort: its state is ${found.state}`);
  }
  return {
    items: [found],
    columns: COLUMNS,
    verb: "Abort",
    what: `the transaction of ${id}, fencing its producer`,
    async apply() {
      const { state, startTime } = await findTransaction(cluster, id);
      if (state !== found.state || startTime !== found.startTime) {
        throw new ClientError("REFUSED", `the transaction of ${id} has ended in the meantime; nothing was changed`);
      }
      await fenceProducer(cluster, found);
    },
  };
}

async function planMarker(
  cluster: Cluster,
  at: TopicPartition,
  startOffset: number,
): Promise<DestructiveChange<OpenTransaction>> {
  if (at.partition >= (await findPartitions(cluster, at.topic)).length) {
    throw new ClientError("REFUSED", `topic ${at.topic} has no partition ${at.partition}`);
  }
  const where = `at offset ${startOffset} of ${keyOf(at)}`;
  const findHanging = async (): Promise<OpenTransaction> => {
    const open = (await findOpenTransactions(cluster, [at])).find((each) => each.startOffset === startOffset);
    if (open === undefined) {
      throw new ClientError("REFUSED", `no open transaction starts ${where}; see chronik transactions list --open`);
    }
    if (open.hanging) return open;
    // The coordinator could still commit it in the other partitions.
    const advice = `abort it in all its partitions by its transactional id, ${open.transactionalId}`;
    throw new ClientError("REFUSED", `the transaction ${where} is not hanging; ${advice}`);
  };
  const items = [await findHanging()];
  warnOfHiddenIds(items);
  return {
    items,
    columns: OPEN_COLUMNS,
    verb: "Abort",
    what: `the transaction ${where}`,
    apply: async () => writeAbortMarker(cluster, await findHanging()),
  };
}

/** Includes internal topics, because a transaction can also hang in `__consumer_offsets`. */
async function partitionsToScan(cluster: Cluster, names: readonly string[]): Promise<TopicPartition[]> {
  for (const name of names) await findPartitions(cluster, name);
  const { topics } = await cluster.describe(names.length > 0 ? [...new Set(names)] : null);
  const all = topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId }) => ({ topic: name!, partition: partitionIndex, leaderId })),
  );
  const offline = all.filter(({ leaderId }) => leaderId < 0);
  if (offline.length > 0) note(`skipping partitions without a leader: ${offline.map(keyOf).join(", ")}`);
  return all.filter(({ leaderId }) => leaderId >= 0);
}

function warnOfHiddenIds(open: readonly OpenTransaction[]): void {
  if (open.every(({ transactionalId }) => transactionalId !== null)) return;
  note("a running transaction also appears to be hanging if ACLs do not let you describe its transactional id");
}
