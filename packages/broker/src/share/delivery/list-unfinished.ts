import { errorCodes } from "@chronik/kafka-protocol";
import type { ShareGroupSettings } from "../../config/index.ts";
import type { Partition } from "../../partitions/index.ts";
import { DELIVERY_STATES, type SharePartitionKey, type StateBatch } from "../ports.ts";
import type { DeliveryPorts } from "./context.ts";
import { clientError } from "./errors.ts";
import { isComplete } from "./record-ranges.ts";
import type { SharePartitions } from "./share-partitions.ts";

const LOAD_POLL_MS = 5;
const LOAD_POLLS_MAX = 600;

interface ListContext {
  readonly ports: DeliveryPorts;
  readonly partitions: SharePartitions;
  readonly key: SharePartitionKey;
  readonly partition: Partition;
}

/** Returns the ranges that are not complete, or an error code. It does not give a new group a start offset. */
export function listUnfinished(context: ListContext, done: (result: StateBatch[] | number) => void): void {
  const { ports, key, partition } = context;
  ports.store.summarize(key, (summary) => {
    if (typeof summary === "number") return done(clientError(summary));
    if (partition.leadingEpoch === undefined) return done(errorCodes.NOT_LEADER_OR_FOLLOWER);
    if (summary === null || summary.startOffset < 0) done(unfinishedWithoutState(ports.settings(key), partition));
    else listLoaded(context, done);
  });
}

/** Returns the unfinished records of a group that has not read the partition. */
export function unfinishedWithoutState(
  { offsetReset }: Pick<ShareGroupSettings, "offsetReset">,
  partition: Partition,
): StateBatch[] {
  return offsetReset === "latest" ? [] : clip([], 0, partition);
}

/** Loads the state as a session does, which also applies a reset of the group or a loss of records. */
function listLoaded(context: ListContext, done: (result: StateBatch[] | number) => void): void {
  const { ports, partitions, key, partition } = context;
  const shared = partitions.open(key, partition);
  const ticket = shared.attach();
  const finish = (result: StateBatch[] | number): void => {
    shared.detach();
    done(result);
  };
  const poll = (count: number): void => {
    if (shared.closeError !== null) return finish(clientError(shared.closeError));
    if (shared.admits(ticket)) return finish(clip(shared.ranges.all, shared.ranges.endOffset, partition));
    if (count === LOAD_POLLS_MAX) return finish(errorCodes.COORDINATOR_NOT_AVAILABLE);
    ports.timers.set(LOAD_POLL_MS, () => poll(count + 1));
  };
  poll(0);
}

/** Adds the records from `endOffset` on, and leaves out those that are complete or deleted. */
function clip(
  ranges: readonly StateBatch[],
  endOffset: number,
  { startOffset, highWatermark }: Partition,
): StateBatch[] {
  const { available } = DELIVERY_STATES;
  const rest = { firstOffset: endOffset, lastOffset: highWatermark - 1, deliveryState: available, deliveryCount: 0 };
  return [...ranges, rest]
    .map(({ firstOffset, lastOffset, deliveryState, deliveryCount }) => {
      return { firstOffset: Math.max(firstOffset, startOffset), lastOffset, deliveryState, deliveryCount };
    })
    .filter((range) => range.firstOffset <= range.lastOffset && !isComplete(range));
}
