import { Command } from "commander";
import { cluster } from "./cluster.ts";
import { addCompletionCommand } from "./completion/commands.ts";
import { addConfigCommands } from "./config/commands.ts";
import { addCommonFlags, parseBasePort } from "./flags.ts";
import { addForkCommand } from "./fork/commands.ts";
import { addGroupCommands } from "./groups/commands.ts";
import { addImportCommand } from "./import/commands.ts";
import { addMemberCommands } from "./members/commands.ts";
import { collecting } from "./options.ts";
import { addRecordCommands } from "./records/commands.ts";
import { start } from "./start.ts";
import { addStatusCommand } from "./status/commands.ts";
import { addStorageCommands } from "./storage/commands.ts";
import { addTopicCommands } from "./topics/commands.ts";
import { usageOutput } from "./usage-output.ts";

/** The `chronik` command. */
export function createProgram(version: string): Command {
  const program = new Command("chronik")
    .description("A Kafka-protocol log broker that replicates itself.")
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print this help")
    .configureOutput(usageOutput)
    .showSuggestionAfterError()
    .showHelpAfterError("(--help shows how it is used)")
    .addHelpText("after", EXAMPLES);
  addCommonFlags(program.command("start"), "the data folder (log.dirs; default: .chronik/node-<id>)")
    .description("run one node in the foreground; with no configuration, a node of its own on localhost:9092")
    .argument("[file]", "the same as --config, as Kafka's own start script has it")
    .option("--node-id <id>", "the node's number (node.id)")
    .option("--port <port>", "the Kafka port on localhost (sets listeners)")
    .option("--raft-port <port>", "the port of the controller listener (sets listeners)")
    .option("--admin-port <port>", "the admin HTTP port on 127.0.0.1 (chronik.admin.port); 0 for none")
    .option("--nodes <n>", "run so many nodes on this machine, for its processor cores (chronik.nodes)")
    .option("--voters <id@host:port,…>", "the nodes that found the cluster (controller.quorum.voters)")
    .option("--join <host:port,…>", "raft ports of a running cluster to join (controller.quorum.bootstrap.servers)")
    .option("--cluster-id <id>", "the cluster's name (cluster.id)")
    .option(
      "--topic <name:partitions:replicas>",
      "make a topic where it is not there; configurations can follow: orders:12,retention.ms=60000; can be repeated",
      collecting(String),
      [],
    )
    .addOption(
      program
        .createOption(
          "--ephemeral",
          "keep data in a folder of its own, and end with the parent process; it is removed then",
        )
        .conflicts("data"),
    )
    .addOption(
      program
        .createOption(
          "--print <what>",
          "json: print one line when the node is ready, with its ports; log to standard error",
        )
        .choices(["json"]),
    )
    .addOption(program.createOption("--supervised", "stop when the parent process is gone").hideHelp())
    .addOption(program.createOption("--machine <id>", "the first of several nodes on this machine").hideHelp())
    .action((file: string | undefined, flags) => start({ ...flags, config: flags.config ?? file }));
  addCommonFlags(program.command("cluster"), "the folder for the three nodes' data (default: .chronik)")
    .description("run three nodes on 127.0.0.1, each a process of its own, in the foreground")
    .option(
      "--base-port <port>",
      "Kafka ports are this and the next two; raft 100, admin 200 above",
      parseBasePort,
      9092,
    )
    .action(cluster);
  addConfigCommands(program);
  addCompletionCommand(program);
  addRecordCommands(program);
  addTopicCommands(program);
  addGroupCommands(program);
  addStatusCommand(program);
  addMemberCommands(program);
  addStorageCommands(program);
  addImportCommand(program);
  addForkCommand(program);
  return program;
}

const EXAMPLES = `
Examples:
  chronik start                                  one node on localhost:9092, data in .chronik/node-1
  chronik start server.properties                configured as Kafka is
  chronik start --override num.partitions=3      one configuration more
  chronik start --topic orders:12                with a topic of 12 partitions
  chronik start --nodes 4                        four nodes, for a machine with many cores
  chronik cluster                                three nodes on 127.0.0.1:9092, :9093 and :9094
  chronik produce orders orders.txt              write each line of a file to a topic
  chronik consume orders --last                  print its last ten records
  chronik status                                 is the cluster well?
  chronik member list                            the nodes of a running cluster; see also --help of member
  chronik log verify .chronik/node-1             is anything on the disk damaged?

KAFKA_* variables are read as Kafka's container image reads them: KAFKA_NUM_PARTITIONS=3 sets num.partitions.`;
