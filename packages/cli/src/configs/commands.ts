import type { Command } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseName } from "../options.ts";
import { parseNumber } from "../run-command.ts";

const SET_EXAMPLES = `
Examples:
  chronik configs set --cluster log.retention.ms=86400000
  chronik configs set --broker 2 log.cleaner.backoff.ms=60000
  chronik configs set --topic orders cleanup.policy=compact,delete
  chronik configs set --group mailers share.auto.offset.reset=earliest`;

/** `chronik configs …`. */
export function addConfigCommands(program: Command): void {
  const configs = program
    .command("configs")
    .description(
      "Show and change the live configuration of brokers, topics and groups (for a node's file, see config)",
    );
  addResourceOptions(clientCommand(configs, "describe", { isDestructive: false }))
    .description("Show the settings that are not at their default, and where each is set")
    .argument("[name...]", "Show the settings whose names contain this text, including defaults")
    .option("--all", "Include settings that have their default value")
    .action(lazyAction("describeConfigsCommand"));
  addResourceOptions(clientCommand(configs, "set", { isDestructive: false }))
    .description("Change settings without a restart")
    .argument("[name=value...]")
    .option("--file <file>", "Read settings from a properties file, which keeps secrets off the command line")
    .option("--dry-run", "Validate the change, without applying it")
    .addHelpText("after", SET_EXAMPLES)
    .action(lazyAction("setConfigsCommand"));
  addConfirmOptions(addResourceOptions(clientCommand(configs, "delete", { isDestructive: true })))
    .description("Delete dynamic settings, so that the inherited values apply again")
    .argument("<name...>")
    .action(lazyAction("deleteConfigsCommand"));
}

function addResourceOptions(command: Command): Command {
  return command
    .option("--broker <node>", "The broker with this node id", parseNumber)
    .option("--cluster", "The defaults of all brokers")
    .option("-t, --topic <topic>", "This topic", parseName)
    .option("-g, --group <group>", "This group", parseName)
    .option("--json", "Print one JSON object per line");
}
