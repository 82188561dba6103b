import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik transactions …`. */
export function addTransactionCommands(program: DocumentedCommand): void {
  const transactions = program.command("transactions").description("List, describe and abort transactions");
  clientCommand(transactions, "list", { isDestructive: false })
    .description("List transactional ids with their states, or the transactions that are open in partitions")
    .option("--open", "List the open transactions of each partition, with their start offsets")
    .option("--hanging", "Like --open, but only those that no coordinator will end")
    .option("-t, --topic <topic>", "Like --open, but only in this topic (repeatable)", collecting(String), [])
    .option("--json", "Print one JSON object per line")
    .example("List all transactional ids", "chronik transactions list")
    .example("Find transactions that block consumers indefinitely", "chronik transactions list --hanging")
    .action(lazyAction("listTransactionsCommand"));
  clientCommand(transactions, "describe", { isDestructive: false })
    .description("Show the state, producer, timeout and partitions of a transaction")
    .argument("<transactional-id...>", "Transactional ids")
    .option("--json", "Print one JSON object per line")
    .example("Show the current transaction of a producer", "chronik transactions describe copier")
    .action(lazyAction("describeTransactionsCommand"));
  addConfirmOptions(clientCommand(transactions, "abort", { isDestructive: true }))
    .description("Abort a transaction and fence its producer, or abort a hanging transaction in one partition")
    .argument("[transactional-id]", "Transactional id of the producer (omit it for a hanging transaction)")
    .option("-t, --topic <topic>", "Topic of the hanging transaction")
    .option("-p, --partition <number>", "Partition of the hanging transaction", parseNumber)
    .option("--start-offset <offset>", "First offset of the hanging transaction", parseNumber)
    .option("--json", "Print one JSON object per line")
    .example("Abort the open transaction of a producer", "chronik transactions abort copier")
    .example(
      "Abort a hanging transaction",
      "chronik transactions abort --topic orders --partition 0 --start-offset 4711",
    )
    .action(lazyAction("abortTransactionCommand"));
}
