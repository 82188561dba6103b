import {
  describeClamps,
  describeTime,
  EARLIEST,
  findDeletableOffsets,
  findOffsets,
  findTargets,
  jobLossOfTrim,
  keyOf,
  type OffsetSpec,
  readOffsetGaps,
  rejectPastEnd,
  requireUnprotected,
  selectPartitions,
  trimPartitions,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { ConfirmFlags } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import { note } from "../note.ts";
import type { Output } from "../output.ts";
import type { Columns } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface TrimFlags extends CommandFlags, ConfirmFlags {
  readonly before: OffsetSpec;
  readonly partition: readonly number[];
}

/** The change of one partition's log start offset. */
interface StartChange {
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  readonly to: number;
}

const COLUMNS: Columns<StartChange> = {
  PARTITION: ({ partition }) => partition,
  START: ({ from }) => from,
  "NEW START": ({ to }) => to,
};

/** `chronik topics trim`. Records that arrive after the preview are kept. */
export function trimTopic(topic: string, flags: TrimFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { before, partition: wanted } = flags;
    const partitions = await selectPartitions(cluster, topic, wanted);
    await requireUnprotected(cluster, topic);
    const starts = await findOffsets(cluster, partitions, EARLIEST);
    const targets = await findTargets(cluster, partitions, before, findDeletableOffsets);
    rejectPastEnd(before, targets, "check the position and --partition, or delete all records with --before end");
    const emptied = targets.filter((each) => each.clamped === "end" && each.offset > starts.get(keyOf(each))!);
    for (const sentence of [...describeTime(before), ...describeClamps(before, emptied)]) note(sentence);
    const items = targets.map(({ partition, offset }): StartChange => {
      const from = starts.get(keyOf({ topic, partition }))!;
      return { topic, partition, from, to: Math.max(from, offset) };
    });
    const trims = items.filter(({ from, to }) => to > from).map((each) => ({ ...each, offset: each.to }));
    if (trims.length > 0) for (const warning of await jobLossOfTrim(cluster, topic, trims)) note(warning);
    const gaps = await readOffsetGaps(cluster, trims);
    // Offsets also count transaction markers and records that compaction has removed.
    const offsets = trims.reduce((sum, each) => sum + countOffsets(gaps.get(keyOf(each)), each.from, each.to), 0);
    const what = `${offsets === 0 ? "no records" : `up to ${counted(offsets, "record")}`} of topic ${topic}`;
    const change = {
      verb: "Delete",
      what,
      items,
      columns: COLUMNS,
      apply: () => trimPartitions(cluster, trims),
    } as const;
    return previewAndApply(change, offsets === 0 ? { ...flags, yes: true } : flags, output);
  });
}
