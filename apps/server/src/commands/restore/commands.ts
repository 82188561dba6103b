import {
  addConfirmOptions,
  addPointOptions,
  clientCommand,
  collecting,
  type DocumentedCommand,
  lazyAction,
  parseNumber,
  parsePair,
  run,
} from "@chronik/cli";
import { UsageError } from "@chronik/common";
import { type RestoreFlags, restoreDirectory } from "./restore-directory.ts";

/** Adds `chronik restore`. */
export function addRestoreCommand(program: DocumentedCommand): void {
  const command = clientCommand(program, "restore", { isDestructive: true })
    .description("Build a new cluster from a backup, or restore one topic into a running cluster")
    .option("--from <url>", "Restore the whole cluster from the backup at this URL")
    .option("-d, --data <directory>", "With --from: data directory to create (default: .chronik/node-<id>)")
    .option("--node-id <id>", "With --from: id of the new node (default: 1)", parseNumber)
    .option("--exclude <topic>", "With --from: leave out this topic (repeatable)", collecting(String), [])
    .option(
      "--download-tiered",
      "With --from: write tiered records to disk too, instead of reading them from the backup",
    )
    .option("--read-only", "With --from: hold and reserve nothing in the backup, for a cluster that you will discard")
    .option("--topic <topic>", "Restore this topic into the running cluster")
    .option("--as <name>", "With --topic: give the restored topic this name")
    .option("--records-only", "With --topic: leave out its groups, and the other topics of a queue")
    .option("--config <name=value>", "With --topic: override a topic setting (repeatable)", collecting(parsePair), []);
  addConfirmOptions(addPointOptions(command))
    .option("--json", "Print one JSON object")
    .detail(
      "With `--from`, this writes the data directory of a new single-node cluster, which other nodes can then " +
        "join. In the backup, it reserves schema ids and holds the tiered records that the new cluster borrows. If " +
        "it is interrupted, run it again. To get a deleted topic too, give `--at` the time that `chronik backup " +
        "list --deleted` prints for it.",
    )
    .detail(
      "With `--topic`, a running cluster restores the topic from its own backup, by default as it was last backed " +
        "up. A deleted topic gets its groups' progress back, and a queue its delayed jobs, schedules, dead letters " +
        "and outcomes. If a client has re-created the queue, they are added to the new one.",
    )
    .example("Restore a lost cluster", "chronik restore --from s3://backups/chronik --data /var/lib/chronik")
    .example(
      "Preview the restore of an earlier point",
      "chronik restore --from file:///mnt/backup --at 2026-03-01T12:00Z --dry-run",
    )
    .example("Restore a deleted topic", "chronik restore --topic orders")
    .example("Restore a deleted queue, even if a client has re-created it", "chronik restore --topic emails")
    .example(
      "Restore a topic as it was two hours ago, under another name",
      "chronik restore --topic orders --at 2h --as orders-earlier",
    )
    // `usageProblem` rejects them with better advice.
    .allowExcessArguments()
    .action((flags: Flags) => {
      const problem = usageProblem(flags, command);
      if (problem !== null) return run(() => Promise.reject(new UsageError(problem)));
      if (flags.topic !== undefined) return lazyAction("restoreTopic")(flags, command);
      return run((output) => restoreDirectory(flags as RestoreFlags, output));
    });
}

type Flags = Partial<RestoreFlags> & { readonly topic?: string };

function usageProblem({ from, topic }: Flags, command: DocumentedCommand): string | null {
  if (command.args.length > 0) return "restore takes no arguments; specify --topic <topic> or --from <url>";
  if (from === undefined && topic === undefined) {
    return "specify --from <url> to build a new cluster, or --topic <topic> to restore a topic into a running one";
  }
  if (from !== undefined && topic !== undefined) {
    return "--topic cannot be combined with --from: a running cluster restores topics only from its own backup";
  }
  const [mode, others] =
    topic === undefined
      ? ["--topic", ["as", "recordsOnly", "config", "bootstrapServer"]]
      : ["--from", ["data", "nodeId", "exclude", "downloadTiered", "readOnly"]];
  const misplaced = command.options.find(
    (option) =>
      others.includes(option.attributeName()) && command.getOptionValueSource(option.attributeName()) === "cli",
  );
  return misplaced === undefined ? null : `${misplaced.long} applies only with ${mode}`;
}
