import { type Command, Option } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseCount, parseName } from "../options.ts";

/** `chronik queues …`. */
export function addQueueCommands(program: Command): void {
  const queues = program.command("queues").description("Inspect job queues and send their dead letters back");
  clientCommand(queues, "list")
    .description("List queues with their waiting, active, delayed and dead jobs")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listQueues"));
  queueCommand(queues, "describe")
    .description("Show a queue's job counts and schedules")
    .option("--json", "Print a JSON object")
    .action(lazyAction("describeQueue"));
  queueCommand(queues, "dead-letters")
    .description("List a queue's dead letters with their errors, oldest first")
    .addOption(idOption("Show only this dead letter, with its headers and stack trace"))
    .option("--limit <count>", "List at most this many (default: 100)", parseCount)
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("showDeadLetters"));
  addConfirmOptions(queueCommand(queues, "redrive"))
    .description("Send dead letters back to their queue")
    .addOption(idOption("Send back only this dead letter"))
    .option("--limit <count>", "Send back at most this many (default: all)", parseCount)
    .option("--json", "Print a JSON object")
    .action(lazyAction("redriveCommand"));
}

function queueCommand(parent: Command, name: string): Command {
  return clientCommand(parent, name)
    .argument("<topic>", "The queue's topic", parseName)
    .option("--group <name>", "The workers' share group (default: the topic's only one, or its name)", parseName);
}

function idOption(description: string): Option {
  return new Option("--id <id>", description).argParser(parseName).conflicts("limit");
}
