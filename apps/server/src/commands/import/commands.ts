import { collecting, type DocumentedCommand, parseNumber, run, subcommand } from "@chronik/cli";
import { type ImportFlags, importKafka } from "./import-kafka.ts";

/** Adds `chronik import`. */
export function addImportCommand(program: DocumentedCommand): void {
  subcommand(program, "import", { isDestructive: false })
    .description(
      "Import the topics, records and consumer groups of a stopped Apache Kafka broker into a new data directory",
    )
    .argument("<directory...>", "The broker's log.dirs, and optionally those of other brokers of the same cluster")
    .option(
      "-d, --data <directory>",
      "Data directory to create (default: .chronik/node-<id>; in the image, /var/lib/chronik)",
    )
    .option("--node-id <id>", "Id of the new node (default: the broker's id)", parseNumber)
    .option("--without <topic>", "Exclude a topic (repeatable)", collecting(String), [])
    .option(
      "--topic-configs <file>",
      "Read topic settings from saved output of kafka-configs --describe --all, and partitions from that of " +
        "kafka-topics (repeatable)",
      collecting(String),
      [],
    )
    .option("--config <file>", "Read retention defaults from the server.properties of a KRaft broker")
    .option("--copy", "Copy all files instead of hard-linking immutable segments")
    .option("--dry-run", "Print the import plan without writing anything")
    .option("--yes", "Skip the confirmation prompt")
    .option("--accept-loss", "Import the available data even if something is missing or corrupt, or cannot be checked")
    .example(
      "Show what would be imported",
      "chronik import /var/lib/kafka/data --data /var/lib/chronik --config server.properties --dry-run",
    )
    .example(
      "Import three brokers into one node",
      "chronik import /mnt/broker1/data /mnt/broker2/data /mnt/broker3/data --data /var/lib/chronik",
    )
    .action((directories: string[], flags: ImportFlags) => run((output) => importKafka(directories, flags, output)));
}
