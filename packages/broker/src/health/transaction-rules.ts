/** The rules for transactions that no coordinator will end. */
import type { NodeId } from "@chronik/raft-core";
import { command, createFinding, type Finding } from "../finding.ts";
import type { Partition } from "../partitions/index.ts";

/** How long after the longest timeout a coordinator may need to abort a transaction. Kafka allows the same. */
const ABORT_DELAY_MS = 5 * 60_000;

/** Reports the transactions that block a partition which this node leads. */
export function* checkTransactions(
  partition: Pick<Partition, "topic" | "key" | "hangingTransactions">,
  { nowMs, uptimeMs, timeoutMsMax }: Readonly<Record<"nowMs" | "uptimeMs" | "timeoutMsMax", number>>,
): Iterable<Finding> {
  const { topic, key } = partition;
  const idleMsMax = timeoutMsMax + ABORT_DELAY_MS;
  // A transaction from before the startup may be recent although its timestamps are old.
  const hanging = partition.hangingTransactions(uptimeMs < idleMsMax ? Number.NEGATIVE_INFINITY : nowMs - idleMsMax);
  for (const { producerId, startOffset, cause } of hanging) {
    const state = cause === "idle" ? "has outlasted every transaction timeout" : "may have lost its marker";
    yield createFinding("hangingTransaction", {
      isLocal: true,
      topic,
      message:
        `the transaction of producer ${producerId} at offset ${startOffset} of ${topic}-${key.partition} ${state}, ` +
        "and blocks read_committed consumers",
      advice:
        "keep its producer stopped, because its next commit or abort also applies to these records. If the " +
        "application has committed them, save them with a read_uncommitted consumer. Then abort the transaction",
      commands: [
        command("transactions", "abort", "--topic", topic, "--partition", key.partition, "--start-offset", startOffset),
      ],
    });
  }
}

/** Reports a file of saved transaction results that this node cannot use. */
export function* checkLostMarkers(self: NodeId, read: () => unknown): Iterable<Finding> {
  try {
    read();
  } catch (error) {
    yield createFinding("hangingTransaction", {
      isLocal: true,
      message: `node ${self} cannot end transactions after an unclean election: ${(error as Error).message}`,
      advice:
        "make the file readable or restore it. Otherwise stop the transactional producers, delete the file, and " +
        "resolve the transactions that are then reported",
    });
  }
}
