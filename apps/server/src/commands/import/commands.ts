import {
  addConfirmOptions,
  clientCommand,
  collecting,
  type DocumentedCommand,
  lazyAction,
  parseNumber,
  run,
  subcommand,
} from "@chronik/cli";
import { readKafkaUsers } from "@chronik/kafka-import";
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

/** Adds `chronik mirror import-users`. */
export function addImportUsersCommand(mirror: DocumentedCommand): void {
  addConfirmOptions(clientCommand(mirror, "import-users", { isDestructive: true }))
    .description("Copy the SCRAM users from Apache Kafka's metadata directory into the running cluster")
    .argument("<directory>", "The metadata.log.dir of a KRaft broker or controller, or else its first log.dirs entry")
    .option("--json", "Print one JSON object, with complete lists")
    .detail(
      "The users keep their passwords. The directory is only read, so it may be in use. A copy needs meta.properties " +
        "and __cluster_metadata-0. If this cluster has a mirror, the directory must belong to its source.",
    )
    .detail(
      "A user that exists here, or that a node's configuration defines, is listed and left unchanged. The exit code " +
        "is 1 if a credential is not supported.",
    )
    .example("Show which users would be created", "chronik mirror import-users /var/lib/kafka/data --dry-run")
    .action((directory: string, ...rest: unknown[]) =>
      lazyAction("importUsersCommand")(() => readKafkaUsers(directory), ...rest),
    );
}
