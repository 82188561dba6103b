/** Writes the outcomes of a deleted queue again, as outcomes of the re-created one. */

import { SCHEDULE_KEYS } from "@chronik/broker/internal";
import { claimRecord, outcomeRecord, outcomeTopicOf, parseOutcomeRecord, topicExists } from "@chronik/client";
import type { DecodedRecord } from "@chronik/kafka-protocol";
import { haveSameLineage } from "@chronik/kafka-protocol/internal";
import { type Copy, type Merge, readTopic, restoredIdOf, writerOf } from "./copies.ts";

/**
 * Returns the number of outcomes.
 *
 * @param copy Undefined if the outcome topic was not re-created, and so has the old outcomes itself.
 */
export async function mergeOutcomes(merge: Merge, copy: Copy | undefined): Promise<number> {
  const { cluster, queue, jobs, usedKeys } = merge;
  const topic = outcomeTopicOf(queue);
  if (copy === undefined && (jobs === undefined || !(await topicExists(cluster, topic)))) return 0;
  const idOf = async (name: string) => (await cluster.describe([name])).topics[0]!.topicId;
  const [topicId, deletedId] = await Promise.all([idOf(queue), idOf(jobs?.name ?? queue)]);

  // An old outcome must not replace or hide that of a later job with the same id.
  const laterIds = new Set<string>();
  for await (const { records } of readTopic(cluster, topic)) {
    for (const parsed of records.map(parseOutcomeRecord)) {
      const isOwn = parsed !== null && parsed.group !== null && haveSameLineage(parsed.source.topicId, topicId);
      if (parsed !== null && (copy !== undefined || isOwn)) laterIds.add(parsed.id);
    }
  }

  const write = writerOf(cluster, topic);
  let count = 0;
  for await (const { records } of readTopic(cluster, copy?.name ?? topic)) {
    const copies = records.flatMap((record): DecodedRecord[] => {
      const parsed = parseOutcomeRecord(record);
      if (parsed === null) return [];
      const id = restoredIdOf(merge, parsed.id);
      if (laterIds.has(id) || usedKeys.has(SCHEDULE_KEYS.job(id))) return [];
      if (parsed.group === null) return [{ ...record, ...claimRecord(id, parsed.runId) }];
      if (!haveSameLineage(parsed.source.topicId, deletedId)) return [];
      count++;
      const { finishedAtMs, ...outcome } = parsed.outcome;
      // No unfinished job has a negative offset, so the outcome counts as final.
      const source = { ...parsed.source, topicId, partition: 0, offset: -1 - Math.abs(parsed.source.offset) };
      return [{ ...record, ...outcomeRecord(parsed.group, { ...outcome, id }, source), timestamp: finishedAtMs }];
    });
    await write(copies);
  }
  return count;
}
