import type { Command } from "commander";
import { addMoveCommands, parseNumbers } from "../balance/commands.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand } from "../options.ts";

/** `chronik partitions …`. */
export function addPartitionCommands(program: Command): void {
  const partitions = program.command("partitions").description("List and move partitions, and elect their leaders");
  clientCommand(partitions, "list", { isDestructive: false })
    .description("List partitions with their leaders, replicas and sizes")
    .argument("[topic...]", "Topics to list (default: all)")
    .option("--internal", "Include internal topics")
    .option("--under-replicated", "List only partitions that have a replica out of sync")
    .option("--offline", "List only partitions that have no leader")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listPartitions"));
  addMoveCommands(partitions);
  addConfirmOptions(clientCommand(partitions, "acknowledge-loss", { isDestructive: false }))
    .description("Acknowledge a possible loss of records, so that status no longer reports it")
    .argument("[topic]", "Topic (required without --all)")
    .argument("[partition...]", "Partition numbers (default: all)", parseNumbers)
    .option("--all", "Acknowledge the losses of all topics, including internal ones")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("acknowledgeLoss"));
}
