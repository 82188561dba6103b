import { parseDuration } from "@chronik/client";
import { parseTime } from "@chronik/common";
import { InvalidArgumentError } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting } from "../options.ts";

const FROM = "Read the backup at this URL (default: ask the cluster where its backup is)";

/** Adds `chronik backup`. */
export function addBackupCommands(program: DocumentedCommand): void {
  const backup = program
    .command("backup")
    .description("Create, list, verify and repair the restore points of a cluster's continuous backup")
    .detail("Set `remote.storage.url` on every node to enable the backup. To restore from it, use `chronik restore`.");
  clientCommand(backup, "now", { isDestructive: false })
    .description("Store a restore point now, and wait until it is complete")
    .option("--full", "Upload everything again, to replace a damaged or lost backup")
    .option(
      "--take-over",
      "Continue although a copy of the cluster has written to the backup, or its tiered records are lost",
    )
    .option("--json", "Print one JSON object")
    .example("Store a restore point before a risky change", "chronik backup now")
    .action(lazyAction("backUpNow"));
  clientCommand(backup, "list", { isDestructive: false })
    .description("List the restore points, oldest first")
    .option("--from <url>", FROM)
    .option("--deleted", "List the deleted topics instead, with their times for --at")
    .option("--json", "Print one JSON object per restore point or topic")
    .example("List the restore points of the running cluster", "chronik backup list")
    .example("Read a backup without a cluster", "chronik backup list --from s3://backups/chronik")
    .example("Find the time from which to restore a deleted topic", "chronik backup list --deleted")
    .action(lazyAction("listBackup"));
  const verify = addPointOptions(clientCommand(backup, "verify", { isDestructive: false }))
    .description("Read and check the latest restore point and the deleted topics (exit code 0 if intact, 1 if not)")
    .option("--from <url>", FROM)
    .option("--start-over", "Read everything again, instead of resuming an interrupted verification")
    .option("--json", "Print one JSON object")
    .example("Check the last state of every topic", "chronik backup verify")
    .example(
      "Check only yesterday's restore point in a directory",
      "chronik backup verify --from file:///mnt/backup --at 1d",
    )
    .action(lazyAction("verifyBackup"));
  verify.on("option:at", (text: string) => verify.setOptionValue("atText", text));
  addConfirmOptions(clientCommand(backup, "repair", { isDestructive: true }))
    .description("Repair a damaged backup, and record lost offsets as gaps (exit code 0 if no damage is left, else 1)")
    .option("--topic <name>", "Check only this topic (repeatable)", collecting(String), [])
    .option(
      "--give-up <url>",
      "Count the records that are borrowed from this backup as lost if it is unreachable (repeatable)",
      collecting(String),
      [],
    )
    .option("--start-over", "Read everything again, instead of resuming an interrupted repair")
    .option("--json", "Print one JSON object")
    .example("Show what a repair of one topic would do", "chronik backup repair --topic orders --dry-run")
    .example("Repair the whole backup", "chronik backup repair")
    .action(lazyAction("repairBackup"));
  addConfirmOptions(clientCommand(backup, "discard", { isDestructive: true }))
    .description(
      "Free the disk space of deleted topics whose last records are not backed up yet, and lose those records",
    )
    .argument("<topics...>", "The names that the deleted topics had")
    .option("--json", "Print one JSON object per topic")
    .example("Give up the last records of a deleted topic", "chronik backup discard orders")
    .action(lazyAction("discardTopics"));
  addConfirmOptions(clientCommand(backup, "release", { isDestructive: true }))
    .description("Release the hold of a discarded restore or fork, so that the records it has borrowed can be deleted")
    .argument("<cluster-id>", "Id of the discarded cluster, as chronik status shows it")
    .option("--json", "Print one JSON object")
    .example("Release the hold of a copy that no longer exists", "chronik backup release orders-drill")
    .action(lazyAction("releaseHold"));
  addConfirmOptions(clientCommand(backup, "confirm-move", { isDestructive: true }))
    .description("Confirm that nodes with a new host name, listeners or disk are not copies, so that deletion resumes")
    .option("--json", "Print one JSON object")
    .example("Confirm that the nodes were moved, and not copied", "chronik backup confirm-move")
    .action(lazyAction("confirmMove"));
}

/** Adds the options that choose a restore point. */
export function addPointOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .option("--at <time>", "Use the last restore point up to this time or age, such as 2026-03-01T12:00Z or 2h", toTime)
    .option(
      "--allow-partial",
      "Accept a restore point in which some partitions are older, or whose earlier backup is gone",
    );
}

function toTime(text: string): number {
  const ageMs = parseDuration(text.replace(/^-/, ""));
  const time = ageMs === null ? parseTime(text) : ({ ok: true, value: Math.max(0, Date.now() - ageMs) } as const);
  if (time?.ok) return time.value;
  throw new InvalidArgumentError(
    time === null ? "It must be a time such as 2026-03-01T12:00Z, or an age such as 2h." : `Invalid: ${time.problem}.`,
  );
}
