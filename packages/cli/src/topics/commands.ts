import type { Command } from "commander";
import { addMoveOptions } from "../balance/commands.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseCount, parsePair, toOffsetSpec } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik topics …`. */
export function addTopicCommands(program: Command): void {
  const topics = program.command("topics").description("List, describe, create, alter, delete and trim topics");
  clientCommand(topics, "list", { isDestructive: false })
    .description("List topics with their partition counts and replication factors")
    .option("--internal", "Include internal topics")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("listTopics"));
  clientCommand(topics, "describe", { isDestructive: false })
    .description("Show a topic's settings, leaders, replicas and offsets")
    .argument("<topic...>")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("describeTopicsCommand"));
  clientCommand(topics, "create", { isDestructive: false })
    .argument("<topic...>")
    .description("Create topics")
    .option("--partitions <count>", "Set the number of partitions (default: the cluster's num.partitions)", parseCount)
    .option(
      "--replication-factor <count>",
      "Set the replication factor (default: the cluster's default.replication.factor)",
      parseCount,
    )
    .option("--config <name=value>", "Set a topic configuration (repeatable)", collecting(parsePair), [])
    .option("--if-not-exists", "Succeed if the topic already exists")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("createTopicsCommand"));
  addMoveOptions(clientCommand(topics, "alter", { isDestructive: true }))
    .argument("<topic>")
    .description("Change a topic's configuration or replication factor, or add partitions")
    .option("--config <name=value>", "Set a topic configuration (repeatable)", collecting(parsePair), [])
    .option(
      "--delete-config <name>",
      "Reset a configuration to the cluster's default (repeatable)",
      collecting(String),
      [],
    )
    .option("--partitions <count>", "Increase the number of partitions to this count", parseCount)
    .option("--replication-factor <count>", "Add or remove replicas until each partition has this many", parseCount)
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("alterTopic"));
  addConfirmOptions(clientCommand(topics, "delete", { isDestructive: true }))
    .argument("<topic...>")
    .description("Delete topics and all their records")
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("deleteTopicsCommand"));
  addConfirmOptions(clientCommand(topics, "trim", { isDestructive: true }))
    .argument("<topic>")
    .description("Delete a topic's records before an offset or a time")
    .requiredOption("--before <position>", "end (all records), an offset, a time, or an age like 7d", toOffsetSpec)
    .option("--partition <number>", "Trim only this partition (repeatable)", collecting(parseNumber), [])
    .option("--json", "Print one JSON object per line")
    .action(lazyAction("trimTopic"));
}
