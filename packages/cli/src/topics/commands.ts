import type { Command } from "commander";
import { loadClientCommands } from "../load-client-commands.ts";
import { addClientOptions, collecting, parseCount, parsePair } from "../options.ts";
import { run, withUsageExit } from "../run-command.ts";
import type { AlterFlags, CreateFlags, DeleteFlags, DescribeFlags, ListFlags } from "./topic-commands.ts";

/** `chronik topics …`. */
export function addTopicCommands(program: Command): void {
  const topics = withUsageExit(program.command("topics")).description(
    "List, describe, create, alter and delete topics",
  );
  const command = (words: string) => addClientOptions(withUsageExit(topics.command(words)));
  command("list")
    .description("List topics with their partition counts and replication factors")
    .option("--internal", "Include internal topics")
    .option("--json", "Print one JSON object per line")
    .action((flags: ListFlags) => run(async (output) => (await loadClientCommands()).listTopics(flags, output)));
  command("describe")
    .description("Show a topic's settings, leaders, replicas and offsets")
    .argument("<topic...>")
    .option("--json", "Print one JSON object per line")
    .action((names: readonly string[], flags: DescribeFlags) =>
      run(async (output) => (await loadClientCommands()).describeTopicsCommand(names, flags, output)),
    );
  command("create")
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
    .action((names: readonly string[], flags: CreateFlags) =>
      run(async (output) => (await loadClientCommands()).createTopicsCommand(names, flags, output)),
    );
  command("alter")
    .argument("<topic>")
    .description("Change a topic's configuration or add partitions")
    .option("--config <name=value>", "Set a topic configuration (repeatable)", collecting(parsePair), [])
    .option(
      "--delete-config <name>",
      "Reset a configuration to the cluster's default (repeatable)",
      collecting(String),
      [],
    )
    .option("--partitions <count>", "Increase the number of partitions to this count", parseCount)
    .option("--json", "Print one JSON object per line")
    .action((name: string, flags: AlterFlags) =>
      run(async (output) => (await loadClientCommands()).alterTopic(name, flags, output)),
    );
  command("delete")
    .argument("<topic...>")
    .description("Delete topics and all their records")
    .option("--json", "Print one JSON object per line")
    .action((names: readonly string[], flags: DeleteFlags) =>
      run(async (output) => (await loadClientCommands()).deleteTopicsCommand(names, flags, output)),
    );
}
