import { addMoveOptions } from "../balance/commands.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseCount, parsePair, toOffsetSpec } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik topics …`. */
export function addTopicCommands(program: DocumentedCommand): void {
  const topics = program.command("topics").description("List, describe, create, alter, delete and trim topics");
  clientCommand(topics, "list", { isDestructive: false })
    .description("List topics with their partition counts and replication factors")
    .option("--internal", "Include internal topics")
    .option("--json", "Print one JSON object per line")
    .example("List all topics except the internal ones", "chronik topics list")
    .action(lazyAction("listTopics"));
  clientCommand(topics, "describe", { isDestructive: false })
    .description("Show a topic's settings, leaders, replicas and offsets")
    .argument("<topic...>", "Topic names")
    .option("--json", "Print one JSON object per line")
    .example("Show where a topic's partitions are", "chronik topics describe orders")
    .action(lazyAction("describeTopicsCommand"));
  clientCommand(topics, "create", { isDestructive: false })
    .argument("<topic...>", "Topic names")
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
    .example("Create a topic with 12 partitions", "chronik topics create orders --partitions 12")
    .example(
      "Create a compacted topic with three replicas",
      "chronik topics create customers --replication-factor 3 --config cleanup.policy=compact",
    )
    .action(lazyAction("createTopicsCommand"));
  addMoveOptions(clientCommand(topics, "alter", { isDestructive: true }))
    .argument("<topic>", "Topic name")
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
    .example("Keep records for one day", "chronik topics alter orders --config retention.ms=86400000")
    .example("Add partitions", "chronik topics alter orders --partitions 24")
    .example(
      "Add replicas, and limit the rate of copying",
      "chronik topics alter orders --replication-factor 3 --throttle 50MiB",
    )
    .action(lazyAction("alterTopic"));
  addConfirmOptions(clientCommand(topics, "delete", { isDestructive: true }))
    .argument("<topic...>", "Topic names")
    .description("Delete topics and all their records")
    .option("--json", "Print one JSON object per line")
    .example("Delete a topic", "chronik topics delete orders")
    .action(lazyAction("deleteTopicsCommand"));
  addConfirmOptions(clientCommand(topics, "trim", { isDestructive: true }))
    .argument("<topic>", "Topic name")
    .description("Delete a topic's records before an offset or a time")
    .requiredOption(
      "--before <position>",
      "Delete the records before an offset, a time, an age like 7d, or end (all records)",
      toOffsetSpec,
    )
    .option("--partition <number>", "Trim only this partition (repeatable)", collecting(parseNumber), [])
    .option("--json", "Print one JSON object per line")
    .example("Delete the records that are older than seven days", "chronik topics trim orders --before 7d")
    .example("Delete all records of one partition", "chronik topics trim orders --partition 0 --before end")
    .action(lazyAction("trimTopic"));
}
