import { parseByteRate } from "@chronik/diagnostics";
import { InvalidArgumentError, Option } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseCount } from "../options.ts";
import { parseNumber } from "../run-command.ts";
import { MOVE_DEFAULTS } from "./move-defaults.ts";

/** `chronik rebalance`. */
export function addRebalanceCommand(program: DocumentedCommand): void {
  addMoveOptions(clientCommand(program, "rebalance", { isDestructive: false }))
    .description("Even out replicas, bytes and leaders over the nodes")
    .addOption(new Option("--status", "Show the balance and the moves in progress").conflicts(["cancel", "throttle"]))
    .addOption(new Option("--cancel", "Cancel all moves in progress").conflicts("throttle"))
    .option("--json", "Print one JSON object per line")
    .detail("Ctrl-C starts no further moves; those in progress continue. Run the command again to resume.")
    .example("Show the planned moves", "chronik rebalance --dry-run")
    .example("Move replicas at a limited rate, without a prompt", "chronik rebalance --throttle 50MiB --yes")
    .action(lazyAction("rebalance"));
}

/** Adds the subcommands of `chronik partitions` that move replicas and leaders. */
export function addMoveCommands(partitions: DocumentedCommand): void {
  addMoveOptions(clientCommand(partitions, "move", { isDestructive: true }))
    .description("Move the replicas of a partition to the given nodes")
    .argument("[topic]", "Topic (required without --file)")
    .argument("[partition]", "Partition number", parseNumber)
    .option("--to <node,…>", "Place the replicas on these nodes, preferred leader first", parseNodes)
    .addOption(new Option("--file <path>", "Read the moves from a Kafka reassignment JSON file").conflicts("to"))
    .addOption(new Option("--no-wait", "Start all moves at once and exit").conflicts("throttle"))
    .option("--json", "Print one JSON object per line")
    .example("Place partition 0 on nodes 2, 3 and 4", "chronik partitions move orders 0 --to 2,3,4")
    .example(
      "Run a Kafka reassignment plan at a limited rate",
      "chronik partitions move --file reassignment.json --throttle 50MiB",
    )
    .action(lazyAction("movePartitions"));
  clientCommand(partitions, "moves", { isDestructive: false })
    .description("List the moves in progress")
    .option("--json", "Print one JSON object per line")
    .example("Show which partitions are moving", "chronik partitions moves")
    .action(lazyAction("listMoves"));
  addSelection(addConfirmOptions(clientCommand(partitions, "cancel", { isDestructive: false })))
    .description("Cancel moves in progress, and remove the throttles that --throttle set")
    .option("--json", "Print one JSON object per line")
    .example("Cancel the move of one partition", "chronik partitions cancel orders 0")
    .example("Cancel all moves", "chronik partitions cancel")
    .action(lazyAction("cancelMoves"));
  addSelection(addConfirmOptions(clientCommand(partitions, "elect", { isDestructive: true })))
    .description("Make the preferred replicas the leaders")
    .option("--unclean", "Elect any live replica for partitions without a leader; this can lose records")
    .option("--json", "Print one JSON object per line")
    .example("Return all partitions to their preferred leaders", "chronik partitions elect")
    .example(
      "Preview an unclean election for an offline partition",
      "chronik partitions elect orders 0 --unclean --dry-run",
    )
    .action(lazyAction("electLeadersCommand"));
}

/** Adds the options of a command that moves replicas. */
export function addMoveOptions(command: DocumentedCommand): DocumentedCommand {
  return addConfirmOptions(command)
    .option("--throttle <rate>", "Limit copying to this many bytes per second and node, such as 50MiB", parseRate)
    .option("--batch-size <count>", "Copy at most this many partitions at a time", parseCount, MOVE_DEFAULTS.batchSize)
    .option(
      "--stall-timeout <seconds>",
      "Fail after this long without progress",
      parseCount,
      MOVE_DEFAULTS.stallTimeout,
    );
}

function addSelection(command: DocumentedCommand): DocumentedCommand {
  return command
    .argument("[topic]", "Topic (default: all)")
    .argument("[partition...]", "Partition numbers (default: all)", parseNumbers);
}

/** Parses a variadic argument. Each value may be a comma-separated list. */
export function parseNumbers(text: string, before: readonly number[] = []): number[] {
  return [...new Set([...before, ...text.split(",").map((each) => parseNumber(each.trim()))])];
}

function parseNodes(text: string): number[] {
  const nodes = parseNumbers(text);
  if (nodes.length < text.split(",").length) throw new InvalidArgumentError("It must not list a node twice.");
  return nodes;
}

export function parseRate(text: string): number {
  const rate = parseByteRate(text);
  if (rate !== null && rate >= 1024) return rate;
  throw new InvalidArgumentError("It must be a rate in bytes per second of at least 1KiB, such as 50MiB.");
}
