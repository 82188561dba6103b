import { electPartitionLeaders, keyOf, replicatedPartitions } from "@chronik/client";
import { counted } from "@chronik/common";
import { noteOfflineDeletedTopics } from "../backup/waiting-topics.ts";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { selectPartitions } from "./selection.ts";

export interface ElectFlags extends CommandFlags, ConfirmFlags {
  readonly unclean?: true;
}

/** `chronik partitions elect`. Only an unclean election can lose records, so only that asks for confirmation. */
export function electLeadersCommand(
  topic: string | undefined,
  numbers: readonly number[],
  flags: ElectFlags,
  output: Output,
): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const hasDeleted = flags.unclean && (await noteOfflineDeletedTopics(cluster, topic === undefined ? [] : [topic]));
    const isSelected = await selectPartitions(cluster, topic, numbers);
    const due = replicatedPartitions(await cluster.describe(topic === undefined ? null : [topic]))
      .filter(isSelected)
      .filter(({ leader, replicas }) => (flags.unclean ? leader === null : leader !== replicas[0]))
      .map(({ topic, partition }) => ({ topic, partition }));
    const type = flags.unclean ? "unclean" : "preferred";
    const what = flags.unclean ? "a live replica" : "the preferred replica";
    if (due.length === 0) {
      if (hasDeleted) note("no election was held: every other partition has a leader");
      else note(`no election is needed: every partition has ${flags.unclean ? "a leader" : "its preferred leader"}`);
      return 0;
    }
    if (flags.dryRun) {
      for (const each of due) {
        printOutcome(output, flags, `would elect ${what} of ${keyOf(each)}`, { ...each, type, result: "wouldElect" });
      }
      return 0;
    }
    if (flags.unclean) {
      const partitions = counted(due.length, "partition");
      await confirm(`Elect out-of-sync replicas for ${partitions}, and lose the records that they lack?`, flags);
    }
    const failures = new Failures();
    for (const { error, ...each } of await electPartitionLeaders(cluster, due, type)) {
      if (error !== null) failures.add(error);
      else printOutcome(output, flags, `elected ${what} of ${keyOf(each)}`, { ...each, type, result: "elected" });
    }
    failures.end();
    return 0;
  });
}
