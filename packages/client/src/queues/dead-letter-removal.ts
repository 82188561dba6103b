/** What redriving and discarding share. Both remove a dead letter by adding its offset to the queue's progress. */
import { mergeRanges, type RedriveProgress, redriveGroupId } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { inTurn } from "../in-turn.ts";
import { type DeadLetterLog, idOf, readPages } from "./dead-letter-log.ts";
import type { FoundLetter } from "./dead-letters.ts";
import type { QueueName } from "./names.ts";
import { checkProgressSize } from "./redrive-progress.ts";

/** Runs the calls of this process for one queue in order, so that they neither repeat nor undo each other. */
export function removeInTurn<Result>({ topic, group }: QueueName, work: () => Promise<Result>): Promise<Result> {
  return inTurn(redriveGroupId(topic, group), work);
}

/** @throws ClientError if the dead letter is not the one that the caller has seen with this time. */
export function checkTime({ log, record }: FoundLetter, timeMs: number | undefined): void {
  if (timeMs === undefined || record.timestamp === timeMs) return;
  const problem = `another dead letter now has the id ${idOf(log, record)}`;
  throw new ClientError("REFUSED", `${problem}, because its topic was recreated or lost records; reload the list`);
}

/**
 * Returns the ranges that remove the dead letter at this offset, and no other.
 *
 * @throws ClientError if the progress has no space for them.
 */
export async function rangesToRemove(cluster: Cluster, log: DeadLetterLog, offset: number): Promise<RedriveProgress> {
  // Passing the records of other queues keeps the progress small if dead letters are removed in order.
  let oldest = offset;
  for await (const { letters } of readPages(cluster, { ...log, end: offset })) {
    if (letters[0] === undefined) continue;
    oldest = letters[0].offset;
    break;
  }
  const ranges = mergeRanges([
    [0, oldest],
    [offset, offset + 1],
  ]);
  checkProgressSize(mergeRanges([...log.progress, ...ranges]), log.history);
  return ranges;
}
