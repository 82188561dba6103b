import { addMoveCommands, parseNumbers } from "../balance/commands.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand } from "../options.ts";

/** `chronik partitions …`. */
export function addPartitionCommands(program: DocumentedCommand): void {
  const partitions = program.command("partitions").description("List and move partitions, and elect their leaders");
  clientCommand(partitions, "list", { isDestructive: false })
    .description("List partitions with their leaders, replicas and sizes")
    .argument("[topic...]", "Topics to list (default: all)")
    .option("--internal", "Include internal topics")
    .option("--under-replicated", "List only partitions that have a replica out of sync")
    .option("--offline", "List only partitions that have no leader")
    .option("--json", "Print one JSON object per line")
    .example("List the partitions of a topic", "chronik partitions list orders")
    .example(
      "Find replicas that are out of sync, also in internal topics",
      "chronik partitions list --under-replicated --internal",
    )
    .action(lazyAction("listPartitions"));
  addMoveCommands(partitions);
  addConfirmOptions(clientCommand(partitions, "acknowledge-loss", { isDestructive: false }))
    .description("Acknowledge a possible loss of records, so that status no longer reports it")
    .argument("[topic]", "Topic (required without --all)")
    .argument("[partition...]", "Partition numbers (default: all)", parseNumbers)
    .option("--all", "Acknowledge the losses of all topics, including internal ones")
    .option("--json", "Print one JSON object per line")
    .example("List all possible losses", "chronik partitions acknowledge-loss --all --dry-run")
    .example("Acknowledge those of one topic", "chronik partitions acknowledge-loss orders")
    .action(lazyAction("acknowledgeLoss"));
}
