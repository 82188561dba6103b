import type { Command } from "commander";
import { collecting } from "../options.ts";
import { endingWithUsage, parseNumber, run } from "../run-command.ts";
import { type ImportFlags, importKafka } from "./import-kafka.ts";

/** `chronik import`: from Apache Kafka. */
export function addImportCommand(program: Command): void {
  endingWithUsage(program.command("import"))
    .description(
      "take over the topics, records and consumer groups of a stopped Apache Kafka broker into a new data folder",
    )
    .argument("<folder...>", "its data folders (log.dirs); those of other brokers of the same cluster, too")
    .option("-d, --data <folder>", "the new data folder (default: .chronik/node-<id>)")
    .option("--node-id <id>", "the number of the new node (default: the broker's)", parseNumber)
    .option("--without <topic>", "leave a topic out; can be repeated", collecting(String), [])
    .option(
      "--topic-configs <file>",
      "saved output of kafka-configs --describe --all; can be repeated",
      collecting(String),
      [],
    )
    .option("--config <file>", "server.properties of a KRaft broker, for its retention defaults")
    .option("--copy", "copy all files, rather than share those that nobody writes to")
    .option("--dry-run", "only say what there is, and what will differ")
    .option("--yes", "do not ask before it begins")
    .option("--accept-loss", "go on where partitions are missing or damaged, with what there is")
    .action((folders: string[], flags: ImportFlags) => run((output) => importKafka(folders, flags, output)));
}
