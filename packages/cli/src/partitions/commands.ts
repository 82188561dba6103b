import type { Command } from "commander";
import { addMoveCommands } from "../balance/commands.ts";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand } from "../options.ts";

/** `chronik partitions …`. */
export function addPartitionCommands(program: Command): void {
  const partitions = program.command("partitions").description("List and move partitions, and elect their leaders");
  clientCommand(partitions, "list")
    .description("List partitions with their leaders, replicas and sizes")
    .argument("[topic...]", "Topics to list (default: all)")
    .option("--internal", "Include internal topics")
    .option("--under-replicated", "List only partitions that have a replica out of sync")
    .option("--offline", "List only partitions that have no leader")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listPartitions"));
  addMoveCommands(partitions);
}
