import { acknowledgeListedLosses, ClientError, keyOf, listLosses, type RecordLoss } from "@chronik/client";
import { UsageError } from "@chronik/common";
import { selectPartitions } from "../balance/selection.ts";
import type { ConfirmFlags } from "../confirm.ts";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";

export interface AcknowledgeLossFlags extends CommandFlags, ConfirmFlags {
  readonly all?: true;
}

/** `chronik partitions acknowledge-loss`. It changes no record, so it asks for no confirmation. */
export async function acknowledgeLoss(
  topic: string | undefined,
  numbers: readonly number[],
  flags: AcknowledgeLossFlags,
  output: Output,
): Promise<number> {
  if ((topic === undefined) !== (flags.all === true)) throw new UsageError("specify either a topic or --all");
  const print = (loss: RecordLoss, verb: string, result: string): void => {
    const { topic, partition, firstOffset, leaderEpoch } = loss;
    const text = `${verb} the possible loss in ${keyOf(loss)} from offset ${firstOffset}`;
    printOutcome(output, flags, text, { topic, partition, firstOffset, leaderEpoch, result });
  };
  return withAdminCluster(flags, async (cluster) => {
    const isSelected = await selectPartitions(cluster, topic, numbers);
    const losses = await listLosses(cluster);
    const selected = losses.filter(isSelected);
    if (selected.length === 0) {
      note(`no ${flags.all ? "" : "selected "}partition has an unacknowledged loss`);
      return 0;
    }
    if (flags.dryRun) {
      for (const loss of selected) print(loss, "would acknowledge", "wouldAcknowledge");
      return 0;
    }
    const failures = new Failures();
    for await (const { loss, result } of acknowledgeListedLosses(cluster, selected)) {
      const name = keyOf(loss);
      if (result === "acknowledged") print(loss, "acknowledged", result);
      else if (result === "gone") note(`the loss in ${name} was already acknowledged, or its topic was deleted`);
      else failures.add(new ClientError("REFUSED", `${name} has just had another loss; check chronik status again`));
    }
    failures.end();
    return 0;
  });
}
