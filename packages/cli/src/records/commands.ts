import { OFFSET_SPECS } from "@chronik/client";
import { type Command, Option } from "commander";
import { lazyAction } from "../load-client-commands.ts";
import { clientCommand, collecting, parseCount, parsePair, toOffsetSpec } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik produce` and `chronik consume`. */
export function addRecordCommands(program: Command): void {
  clientCommand(program, "produce")
    .description("Write each line of a file or standard input to a topic as a record")
    .argument("<topic>", "Topic name; created if missing and the cluster allows automatic creation")
    .argument("[file]", "Input file (default or -: standard input)")
    .option("--key <key>", "Use this key for all records")
    .option("--key-separator <text>", "Split each line into a key and a value at this text")
    .option("--header <name=value>", "Add a header to all records (repeatable)", collecting(parsePair), [])
    .option("--json", 'Read each line as JSON, e.g. {"key": "k", "value": "v", "headers": {"name": "text"}}')
    .option(
      "--partition <number>",
      "Write to this partition (default: chosen by key, as in Kafka's clients)",
      parseNumber,
    )
    .addOption(
      new Option("--compression <codec>", "Compress batches with this codec")
        .choices(["none", "gzip", "snappy", "lz4", "zstd"])
        .default("none"),
    )
    .addHelpText("after", PRODUCE_HELP)
    .action(lazyAction("produce"));
  clientCommand(program, "consume")
    .description("Print the records of a topic and exit at the end of the log")
    .argument("<topic>")
    .option("-f, --follow", "Keep waiting for new records")
    .addOption(
      new Option("--from <position>", `Read from ${OFFSET_SPECS}`)
        .argParser(toOffsetSpec)
        .default({ kind: "start" }, "start"),
    )
    .addOption(new Option("--from-beginning", "Same as --from start").hideHelp())
    .addOption(
      new Option("--last [count]", "Print only the last records")
        .argParser(parseCount)
        .preset(10)
        .conflicts(["from", "group"]),
    )
    .option("-n, --max-messages <count>", "Exit after this many records", parseCount)
    .option(
      "--group <name>",
      "Consume as a member of this group; --from applies to partitions without a committed offset",
    )
    .option("--partition <number>", "Read only this partition", parseNumber)
    .option("--json", "Print one JSON object per record, with key, headers, partition, offset and timestamp")
    .option("--key-separator <text>", "Print each key before its value, separated by this text")
    .addOption(
      new Option("--isolation-level <level>", "Choose whether records of open and aborted transactions are printed")
        .choices(["read_uncommitted", "read_committed"])
        .default("read_uncommitted"),
    )
    .addHelpText("after", CONSUME_HELP)
    .action(lazyAction("consume"));
}

const PRODUCE_HELP = `
Examples:
  chronik produce orders                              Type one record per line; finish with Ctrl-D
  chronik produce orders orders.txt                   Write each line of a file
  echo "17:shipped" | chronik produce orders --key-separator :
  chronik consume orders --json | chronik produce copy --json

Exits with code 0 once all in-sync replicas have acknowledged every record, and with 1 otherwise.`;

const CONSUME_HELP = `
Examples:
  chronik consume orders                              Print all records
  chronik consume orders --last                       Print the last ten records
  chronik consume orders --last 1 --follow --json     Print the last record and all new ones
  chronik consume orders --group billing              Resume from the group's committed offsets

With --group, offsets are committed only for records that were printed.`;
