import { type Command, InvalidArgumentError, Option } from "commander";
import { parseByteRate } from "../byte-rate.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseCount } from "../options.ts";
import { parseNumber } from "../run-command.ts";
import { MOVE_DEFAULTS } from "./move-defaults.ts";

const REBALANCE_HELP = `
Ctrl-C starts no further moves; those in progress continue. Run the command again to resume.

Examples:
  chronik rebalance --dry-run
  chronik rebalance --throttle 50MiB --yes`;

const MOVE_HELP = `
Examples:
  chronik partitions move orders 0 --to 2,3,4
  chronik partitions move --file reassignment.json --throttle 50MiB`;

/** `chronik rebalance`. */
export function addRebalanceCommand(program: Command): void {
  addMoveOptions(clientCommand(program, "rebalance", { isDestructive: false }))
    .description("Even out replicas, bytes and leaders over the nodes")
    .addOption(new Option("--status", "Show the balance and the moves in progress").conflicts(["cancel", "throttle"]))
    .addOption(new Option("--cancel", "Cancel all moves in progress").conflicts("throttle"))
    .option("--json", "Print one JSON object per line")
    .addHelpText("after", REBALANCE_HELP)
    .action(lazyAction("rebalance"));
}

/** Adds the subcommands of `chronik partitions` that move replicas and leaders. */
export function addMoveCommands(partitions: Command): void {
  addMoveOptions(clientCommand(partitions, "move", { isDestructive: true }))
    .description("Move the replicas of a partition to the given nodes")
    .argument("[topic]")
    .argument("[partition]", "Partition number", parseNumber)
    .option("--to <node,…>", "Place the replicas on these nodes, preferred leader first", parseNodes)
    .addOption(new Option("--file <path>", "Read the moves from a Kafka reassignment JSON file").conflicts("to"))
    .addOption(new Option("--no-wait", "Start all moves at once and exit").conflicts("throttle"))
    .option("--json", "Print one JSON object per line")
    .addHelpText("after", MOVE_HELP)
    .action(lazyAction("movePartitions"));
  clientCommand(partitions, "moves", { isDestructive: false })
    .description("List the moves in progress")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listMoves"));
  addSelection(addConfirmOptions(clientCommand(partitions, "cancel", { isDestructive: false })))
    .description("Cancel moves in progress, and remove the throttles that --throttle set")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("cancelMoves"));
  addSelection(addConfirmOptions(clientCommand(partitions, "elect", { isDestructive: true })))
    .description("Make the preferred replicas the leaders")
    .option("--unclean", "Elect any live replica for partitions without a leader; this can lose records")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("electLeadersCommand"));
}

/** Adds the options of a command that moves replicas. */
export function addMoveOptions(command: Command): Command {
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

function addSelection(command: Command): Command {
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
