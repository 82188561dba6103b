import {
  ClientError,
  EARLIEST,
  findOffsets,
  findPartitions,
  keyOf,
  type OffsetSpec,
  resolveOffsets,
  trimPartitions,
} from "@chronik/client";
import { counted } from "@chronik/common";
import type { ConfirmFlags } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import type { Output } from "../output.ts";
import type { Columns } from "../table.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";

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
  return withCluster(flags, async (cluster) => {
    const { before, partition: wanted } = flags;
    const all = await findPartitions(cluster, topic);
    const unknown = wanted.find((partition) => partition >= all.length);
    if (unknown !== undefined) {
      throw new ClientError("REFUSED", `topic ${topic} has no partition ${unknown}; the last is ${all.length - 1}`);
    }
    const partitions = all.filter(({ partition }) => wanted.length === 0 || wanted.includes(partition));
    const starts = await findOffsets(cluster, partitions, EARLIEST);
    const targets = await resolveOffsets(cluster, partitions, before);
    const items = partitions.map((each): StartChange => {
      const [from, to] = [starts.get(keyOf(each))!, targets.get(keyOf(each))!];
      // Clamping the offset would turn a typo into the deletion of every record.
      if (before.kind === "offset" && before.offset > to) {
        const advice = "select partitions with --partition, or delete all records with --before end";
        throw new ClientError(
          "REFUSED",
          `offset ${before.offset} is past the end of ${keyOf(each)} (${to}); ${advice}`,
        );
      }
      return { ...each, from, to: Math.max(from, to) };
    });
    const trims = items.filter(({ from, to }) => to > from).map((each) => ({ ...each, offset: each.to }));
    // Offsets also count transaction markers and records that compaction has removed.
    const offsets = items.reduce((sum, { from, to }) => sum + to - from, 0);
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
