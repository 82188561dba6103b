import {
  addClientCommands,
  addCompletionCommand,
  applyConventions,
  COMMAND_GROUPS,
  collecting,
  DocumentedCommand,
  note,
  subcommand,
  usageOutput,
} from "@chronik/cli";
import { cluster } from "./cluster.ts";
import { addConfigCommands } from "./config/commands.ts";
import { addCommonFlags, parseBasePort } from "./flags.ts";
import { addForkCommand } from "./fork/commands.ts";
import { addImportCommand, addImportUsersCommand } from "./import/commands.ts";
import { addRecoverCommand } from "./recover/commands.ts";
import { addRestoreCommand } from "./restore/commands.ts";
import { start } from "./start/start.ts";
import { addStorageCommands } from "./storage/commands.ts";

const VARIABLES =
  "`KAFKA_*` variables work as in Kafka's container image: `KAFKA_NUM_PARTITIONS=3` sets `num.partitions`.";

/** The `chronik` command. */
export function createProgram(version: string): DocumentedCommand {
  const program = new DocumentedCommand("chronik")
    .description("A Kafka-compatible broker with built-in replication.")
    .version(version, "-V, --version", "Print the version")
    .helpOption("-h, --help", "Show help")
    .configureOutput(usageOutput)
    .showSuggestionAfterError()
    .showHelpAfterError("(add --help for usage)")
    .detail("Nouns work in singular and plural, `ls` stands for `list`, and `rm` for `delete`: `chronik topic ls`.")
    .detail(VARIABLES)
    .example("Run one node on localhost:9092", "chronik start")
    .example("Write a record", "echo hello | chronik produce orders")
    .example("Print the last ten records", "chronik consume orders --last")
    .example("Show cluster health", "chronik status")
    .example("Show the options and examples of a command", "chronik topics create --help")
    .commandsGroup(COMMAND_GROUPS.nodes);
  addCommonFlags(
    subcommand(program, "start", { isDestructive: false }),
    "Store data in this directory (log.dirs; default: .chronik/node-<id>)",
  )
    .description("Run a node in the foreground (by default, a single-node cluster on localhost:9092)")
    .argument("[file]", "Path of a server.properties file (same as --config)")
    .option("--node-id <id>", "Set the node id (node.id)")
    .option("--port <port>", "Listen for Kafka clients on this localhost port (sets listeners)")
    .option("--raft-port <port>", "Listen for other nodes on this controller port (sets listeners)")
    .option(
      "--admin-port <port>",
      "Serve the admin HTTP API on this port of 127.0.0.1; 0 disables it (chronik.admin.port)",
    )
    .option(
      "--schema-registry [address]",
      "Serve the schema registry at host:port; default: 127.0.0.1:8081 if free (chronik.schema.registry.listener)",
    )
    .option("--nodes <n>", "Run this many nodes on this host, to use more CPU cores (chronik.nodes)")
    .option("--voters <id@host:port,…>", "Bootstrap a cluster with these initial voters (controller.quorum.voters)")
    .option(
      "--join <host:port,…>",
      "Join a running cluster through these Raft addresses (controller.quorum.bootstrap.servers)",
    )
    .option("--cluster-id <id>", "Set the cluster id (cluster.id)")
    .option("--new-cluster", "Start an empty cluster although an earlier one exists; for one start only")
    .option(
      "--topic <name:partitions:replicas>",
      "Create a topic if it does not exist, with optional settings, e.g. orders:12,retention.ms=60000 (repeatable)",
      collecting(String),
      [],
    )
    .addOption(
      program
        .createOption(
          "--ephemeral",
          "Use a temporary data directory that is deleted on exit, and stop when the parent process exits",
        )
        .conflicts("data"),
    )
    .addOption(
      program
        .createOption(
          "--print <format>",
          "Print one JSON line with the ports when the node is ready, and log to standard error",
        )
        .choices(["json"]),
    )
    .addOption(program.createOption("--supervised", "Stop when the parent process exits").hideHelp())
    .addOption(program.createOption("--machine <id>", "Id of the first of several nodes on this host").hideHelp())
    .detail(VARIABLES)
    .example("Run one node on localhost:9092, with data in .chronik/node-1", "chronik start")
    .example("Run a node from a Kafka configuration file", "chronik start server.properties")
    .example("Override one setting", "chronik start --override num.partitions=3")
    .example("Create a topic with 12 partitions at startup", "chronik start --topic orders:12")
    .example("Run a throwaway node on a free port, for a test", "chronik start --port 0 --ephemeral --print json")
    .example("Run four nodes on a host with many cores", "chronik start --nodes 4")
    .example(
      "Add a node to the running cluster with the id orders",
      "chronik start server.properties --node-id 4 --cluster-id orders --join host1:9192,host2:9192",
    )
    .action((file: string | undefined, flags) => {
      const config = flags.config ?? file;
      if (file !== undefined && file !== config) note(`two configuration files are given; using ${config}`);
      return start({ ...flags, config });
    });
  addCommonFlags(
    subcommand(program, "cluster", { isDestructive: false }),
    "Store the data of all three nodes in this directory (default: .chronik)",
  )
    .description("Run a three-node cluster on 127.0.0.1 in the foreground, one process per node")
    .option(
      "--base-port <port>",
      "Use this and the next two ports for Kafka; Raft ports are 100 higher, admin ports 200 higher",
      parseBasePort,
      9092,
    )
    .option("--schema-registry [address]", "Serve the schema registry at this host:port and the next two ports")
    .option("--no-schema-registry", "Do not serve the schema registry, which by default uses port 8081 if it is free")
    .example("Run three nodes on ports 9092, 9093 and 9094", "chronik cluster")
    .example(
      "Run a second cluster beside it",
      "chronik cluster --base-port 19092 --data other-cluster --no-schema-registry",
    )
    .action(cluster);
  addConfigCommands(program);
  const { member, mirror } = addClientCommands(program);
  addRecoverCommand(member);
  addImportUsersCommand(mirror);
  addRestoreCommand(program.commandsGroup(COMMAND_GROUPS.cluster));
  addStorageCommands(program.commandsGroup(COMMAND_GROUPS.directories));
  addImportCommand(program);
  addForkCommand(program);
  addCompletionCommand(program.commandsGroup(COMMAND_GROUPS.help));
  return applyConventions(program);
}
