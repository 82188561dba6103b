import { COMPARED_PARTS, type ComparedPart } from "@chronik/client";
import { InvalidArgumentError } from "commander";
import { addRegistryOption } from "../connection-options.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand, collecting, parseName, parseTopicPattern } from "../options.ts";

/** `chronik compare`. */
export function addCompareCommand(program: DocumentedCommand): void {
  addRegistryOption(clientCommand(program, "compare", { isDestructive: false }))
    .description("Check whether two clusters agree (exit code 0 if they do, 1 if not)")
    .argument("<other-servers>", "Bootstrap servers of the other cluster, as host:port,…")
    .option("--other-command-config <file>", "Read the other cluster's connection settings from this file", parseName)
    .option("--other-schema-registry <url>", "Use this schema registry for the other cluster, by default its own")
    .option(
      "--topic <name>",
      "Compare only this topic, or those that match a pattern with * (repeatable)",
      collecting(parseTopicPattern),
      [],
    )
    .option("--skip <part>", `Leave out one of ${COMPARED_PARTS.join(", ")} (repeatable)`, collecting(parsePart), [])
    .option("--no-records", "Same as --skip records")
    .option("--json", "Print one JSON object, with complete lists")
    .detail(
      "Either cluster may run Chronik or Apache Kafka. The usual connection options and variables apply only to the " +
        "first cluster, and the --other options only to the other. The command only reads. It needs Describe and " +
        "DescribeConfigs on the cluster and the topics, Read on the topics, and Describe on the groups.",
    )
    .detail(
      "It compares topics and partition counts, the effective topic configurations that affect records, ACLs, SCRAM " +
        "users without their passwords, quotas, group offsets, schemas, and the offset, timestamp, key, value and " +
        "headers of every committed record. --topic limits the topics, their records and the group offsets in them. " +
        "Topics that start with __ or _confluent are compared only if you name them. Skipping topics also skips " +
        "configs and records.",
    )
    .detail(
      "Three differences are harmless and appear as notes: records that one cluster has deleted under its retention " +
        "settings; compaction at different times, if the latest value of each key agrees; and a missing schedule " +
        "topic, if it has no delayed jobs or schedules. Records that are written after the start are not compared, " +
        "so stop the clients for a final check.",
    )
    .detail(
      "Whatever cannot be read, for example because of a missing permission, an offline partition or an open " +
        "transaction, is listed as unchecked, and the exit code is 1.",
    )
    .example(
      "Compare the local cluster with a secured Kafka cluster",
      "chronik compare kafka-1:9093 --other-command-config kafka.properties",
    )
    .example(
      "Compare some topics, without reading records",
      "chronik compare kafka-1:9092 --topic 'orders*' --no-records",
    )
    .example("List the differences", "chronik compare kafka-1:9092 --json | jq '.differences[]'")
    .action(lazyAction("compareCommand"));
}

function parsePart(text: string): ComparedPart {
  const part = COMPARED_PARTS.find((each) => each === text);
  if (part !== undefined) return part;
  throw new InvalidArgumentError(`It must be one of ${COMPARED_PARTS.join(", ")}.`);
}
