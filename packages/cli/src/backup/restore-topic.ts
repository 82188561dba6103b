import { randomUUID } from "node:crypto";
import { timeText } from "@chronik/backup";
import { counted } from "@chronik/common";
import { describeTopicRestore, restoreTopic as restoreTopicApi } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { type Output, printOutcome } from "../output.ts";
import { formatBytes } from "../status/status-lines.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import type { PointFlags } from "./backup-commands.ts";
import { pollBackup, requestBackup } from "./backup-request.ts";
import { occasionalNotes } from "./progress.ts";

export interface RestoreTopicFlags extends CommandFlags, ConfirmFlags, PointFlags {
  readonly topic: string;
  readonly as?: string;
  readonly config: readonly { readonly name: string; readonly value: string }[];
}

const STOP_CONSUMERS =
  "stop the topic's consumers first; one that keeps running can be ahead of the restored log and skip new records";

/** `chronik restore --topic`. The cluster does the work, and continues if the command is interrupted. */
export function restoreTopic(flags: RestoreTopicFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const { topic, as: name = topic, at: atMs, allowPartial, config: configs } = flags;
    const request = { id: randomUUID(), topic, name, allowPartial, configs };
    const plan = await requestBackup(cluster, restoreTopicApi, { ...request, atMs, dryRun: true });
    const { timeMs, partitions, offsets, dataBytes, gaps } = plan;
    const warnings = name === topic ? [...plan.warnings, STOP_CONSUMERS] : plan.warnings;
    const time = timeText(timeMs);
    const lines = [
      `Restore point: ${time}`,
      `Topic ${topic}${name === topic ? "" : `, as ${name}`}: ${counted(partitions, "partition")}, ` +
        `${counted(offsets, "offset")}, about ${formatBytes(dataBytes)}`,
      ...gaps.map((gap) => `Warning: the restore point is partial: ${gap}`),
      ...warnings.map((warning) => `Warning: ${warning}`),
    ];
    const fields = { time, topic, name, partitions, offsets, bytes: dataBytes, gaps, warnings };
    if (flags.dryRun) {
      printOutcome(output, flags, [...lines, DRY_RUN], { ...fields, result: "wouldRestore" });
      return 0;
    }
    if (!flags.json) for (const line of lines) output.line(line);
    output.flush?.();
    await confirm(`Create topic ${name} from this restore point?`, flags, { proceedsInScripts: true });
    const { topicId } = await requestBackup(cluster, restoreTopicApi, { ...request, atMs: timeMs, dryRun: false });
    const report = occasionalNotes();
    await pollBackup(
      cluster,
      describeTopicRestore,
      { name, topicId },
      ({ isDone, finished, restoredBytes, problem }) => {
        const state = `restored ${finished.length} of ${counted(partitions, "partition")}, ${formatBytes(restoredBytes)}`;
        if (!isDone) report(problem === null ? state : `${state}; retrying: ${problem}`);
        return isDone;
      },
    );
    const done = [`restored topic ${name}`, "Committed offsets are not restored; set them with chronik groups reset."];
    printOutcome(output, flags, done, { ...fields, result: "restored" });
    return 0;
  });
}
