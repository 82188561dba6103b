/** Compares the mirror with its source, after the faults. */
import { isDeepStrictEqual } from "node:util";
import { RECORD_TOPIC_CONFIGS } from "@chronik/kafka-protocol/internal";
import { demand } from "../../invariants/index.ts";
import type { PolledRecord } from "../records.ts";
import type { ReadLog } from "../task-client.ts";
import { TOPICS } from "./topics.ts";
import type { Workload } from "./workload.ts";
import type { MirrorWorld } from "./world.ts";

/** Describes how the mirror differs from the source in the offsets that both logs cover, or returns null. */
export function differenceOf(topic: string, source: ReadLog, copy: ReadLog): string | null {
  if (copy.endOffset > source.endOffset) return `it ends at ${copy.endOffset}, and the source at ${source.endOffset}`;
  const startOffset = Math.max(source.startOffset, copy.startOffset);
  let [expected, found] = [source, copy].map(({ records }) => records.filter(({ offset }) => offset >= startOffset));
  if (topic === TOPICS.table) {
    // The source may have removed a key with a tombstone that the copy has not reached.
    if (copy.endOffset < source.endOffset) return null;
    [expected, found] = [latestValues(expected!), latestValues(found!)];
  } else expected = expected!.filter(({ offset }) => offset < copy.endOffset);
  if (isDeepStrictEqual(expected, found)) return null;
  const at = Math.max(
    0,
    [...expected!, null].findIndex((record, index) => !isDeepStrictEqual(record, found![index])),
  );
  return `it has ${JSON.stringify(found![at])} instead of ${JSON.stringify(expected![at])}`;
}

function latestValues(records: readonly PolledRecord[]): PolledRecord[] {
  const latest = new Map(records.map((record) => [record.key, record]));
  return [...latest.values()].filter(({ value }) => value !== "").sort((one, other) => one.offset - other.offset);
}

/** Describes what the mirror of a source without clients still lacks, or returns null. Stopped topics are left out. */
export function whatIsMissing({ rig, served }: MirrorWorld): string | null {
  const [source, target] = [rig.source.image, rig.target.image];
  if (source === undefined || target === undefined) return "a cluster is down";
  const [acls, copiedAcls] = [source, target].map(({ access }) => [...access.acls.keys()].sort());
  if (!isDeepStrictEqual(acls, copiedAcls)) return `the ACLs are ${copiedAcls} instead of ${acls}`;
  for (const name of Object.values(TOPICS)) {
    const [original, copy] = [rig.source.topic(name), rig.target.topic(name)];
    if (copy?.mirror?.stopReason !== undefined || (original ?? copy) === undefined) continue;
    if (copy?.mirror?.sourceTopicId !== original?.topicId) return `${name} is missing, or has not stopped`;
    if (copy!.partitions.length !== original!.partitions.length) return `${name} lacks partitions`;
    const differs = (key: string) =>
      original!.configs.has(key) && original!.configs.get(key) !== copy!.configs.get(key);
    if (RECORD_TOPIC_CONFIGS.some(differs)) return `${name} has another ${RECORD_TOPIC_CONFIGS.find(differs)}`;
    for (const { partition } of original!.partitions) {
      const [log, copied] = [rig.read("source", name, partition), rig.read("target", name, partition)];
      const where = `${name}-${partition}`;
      if (copied.endOffset !== log.endOffset) return `${where} ends at ${copied.endOffset} instead of ${log.endOffset}`;
      // A new leader of the source may still have what retention had removed from its predecessor.
      const startOffset = Math.max(log.startOffset, served.of(original!.topicId, partition).startOffset);
      if (copied.startOffset !== startOffset)
        return `${where} starts at ${copied.startOffset} instead of ${startOffset}`;
      const difference = differenceOf(name, log, copied);
      if (difference !== null) return `${where}: ${difference}`;
    }
  }
  return null;
}

/** Requires a real cause for each topic that has stopped, and returns their names. */
export function checkStops({ rig, served }: MirrorWorld, workload: Workload): string[] {
  return Object.values(TOPICS).filter((name) => {
    const { stopReason, sourceTopicId = "" } = rig.target.topic(name)?.mirror ?? {};
    if (stopReason === undefined) return false;
    const original = rig.source.topic(name);
    const loss = original?.partitions[0]?.unclean?.last;
    const { endOffsets } = served.of(sourceTopicId, 0);
    const hasLostCopies =
      loss && endOffsets.entries().some(([epoch, end]) => epoch < loss.leaderEpoch && end > loss.endOffset);
    const mayMissTombstones = name === TOPICS.table && workload.removesTombstones && stopReason.includes("tombstones");
    demand(
      original?.topicId !== sourceTopicId || hasLostCopies === true || mayMissTombstones,
      "a topic stops without a cause",
      () => `${name}: ${stopReason}`,
    );
    return true;
  });
}
