import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseName } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik configs …`. */
export function addConfigCommands(program: DocumentedCommand): void {
  const configs = program
    .command("configs")
    .description("Show and change the live configuration of brokers, topics and groups")
    .detail("To inspect a node's configuration file, use `chronik config`.");
  addResourceOptions(clientCommand(configs, "describe", { isDestructive: false }))
    .description("Show the settings that are not at their default, and where each is set")
    .argument("[name...]", "Show the settings whose names contain this text, including defaults")
    .option("--all", "Include settings that have their default value")
    .example("Show the settings of a topic that are not at their default", "chronik configs describe --topic orders")
    .example("Show a broker's retention settings", "chronik configs describe --broker 2 retention")
    .example("Show a broker's log level", "chronik configs describe --broker-logger 2")
    .action(lazyAction("describeConfigsCommand"));
  addResourceOptions(clientCommand(configs, "set", { isDestructive: false }))
    .description("Change settings without a restart")
    .argument("[name=value...]", "Settings to change (required without --file)")
    .option("--file <file>", "Read settings from a properties file, which keeps secrets off the command line")
    .option("--dry-run", "Validate the change, without applying it")
    .example("Change the default retention on all brokers", "chronik configs set --cluster log.retention.ms=86400000")
    .example("Change a setting on one broker", "chronik configs set --broker 2 log.cleaner.backoff.ms=60000")
    .example("Make a broker log debug messages", "chronik configs set --broker-logger 2 root=DEBUG")
    .example("Change a topic's setting", "chronik configs set --topic orders cleanup.policy=compact,delete")
    .example(
      "Make a new share group start at the first record",
      "chronik configs set --group mailers share.auto.offset.reset=earliest",
    )
    .action(lazyAction("setConfigsCommand"));
  addConfirmOptions(addResourceOptions(clientCommand(configs, "delete", { isDestructive: true })))
    .description("Delete dynamic settings, so that the inherited values apply again")
    .argument("<name...>", "Names of the settings")
    .example(
      "Return to the retention in each node's configuration",
      "chronik configs delete --cluster log.retention.ms",
    )
    .action(lazyAction("deleteConfigsCommand"));
}

function addResourceOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .option("--broker <node>", "The broker with this node id", parseNumber)
    .option("--broker-logger <node>", "The log level of this broker, until it restarts", parseNumber)
    .option("--cluster", "The defaults of all brokers")
    .option("-t, --topic <topic>", "This topic", parseName)
    .option("-g, --group <group>", "This group", parseName)
    .option("--json", "Print one JSON object per line");
}
