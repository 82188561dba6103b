import { OFFSET_SPECS } from "@chronik/client";
import { Option } from "commander";
import { addRegistryOption } from "../connection-options.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { note } from "../note.ts";
import {
  clientCommand,
  collecting,
  parseCount,
  parseName,
  parsePair,
  parseVersion,
  toReadPosition,
} from "../options.ts";
import { parseNumber } from "../run-command.ts";

const ESCAPES = "`\\t`, `\\n`, `\\r`, `\\0`, `\\\\` and `\\xNN`";

/** `chronik produce` and `chronik consume`. */
export function addRecordCommands(program: DocumentedCommand): void {
  const produce = addRegistryOption(clientCommand(program, "produce", { isDestructive: false }))
    .description("Write each line of a file or standard input to a topic as a record")
    .argument("[topic]", "Topic name; created if missing and the cluster allows automatic creation")
    .argument("[file]", "Input file (default or -: standard input)")
    .option("-t, --topic <name>", "Topic name, instead of the argument")
    .option("-k, --key <key>", "Use this key for all records")
    .option("-K, --key-separator <text>", "Split each line into a key and a value at this text")
    .option("-H, --header <name=value>", "Add a header to all records (repeatable)", collecting(parsePair), [])
    .option("--json", 'Read each line as JSON, e.g. {"key": "k", "value": "v", "headers": {"name": "text"}}')
    .option("-D, --delimiter <text>", "Split the input into records at this text instead of at line endings")
    .addOption(
      new Option("--whole-file", "Write the whole input as one record, byte for byte").conflicts([
        "delimiter",
        "keepBlank",
      ]),
    )
    .option(
      "--encoding <label>",
      "Encoding of the input, such as windows-1252, or binary to keep every byte (default: by byte order mark, or utf-8)",
    )
    .addOption(new Option("--keep-blank", "Write blank lines as records instead of skipping them").conflicts("json"))
    .option(
      "-p, --partition <number>",
      "Write to this partition (default: chosen by key, as in Kafka's clients)",
      parseNumber,
    )
    .addOption(
      new Option("--repartition", "With --json, assign records by key and not by their partition field").conflicts(
        "partition",
      ),
    )
    .addOption(
      new Option("-z, --compression <codec>", "Compress batches with this codec").choices([
        "none",
        "gzip",
        "snappy",
        "lz4",
        "zstd",
      ]),
    )
    .detail(`Separators and delimiters accept the escapes ${ESCAPES}.`)
    .detail("The exit code is 0 once all in-sync replicas have acknowledged every record, and 1 otherwise.")
    .example("Type one record per line, and finish with Ctrl-D", "chronik produce orders")
    .example("Write each line of a file", "chronik produce orders orders.txt")
    .example("Write a record with a key", 'echo "17:shipped" | chronik produce orders --key-separator :')
    .example("Split keys from values at a tab", "chronik produce orders orders.tsv -K '\\t'")
    .example("Write a file as one record", "chronik produce images logo.png --whole-file")
    .example("Encode JSON with the schema of orders-value", "chronik produce orders orders.jsonl --encode")
    .example("Copy a topic with its keys and headers", "chronik consume orders --json | chronik produce copy --json")
    .action(lazyAction("produce"));
  for (const option of [...encodeOptions("value"), ...encodeOptions("key")]) {
    produce.addOption(option.helpGroup("Schema options (each implies --encode or --encode-key):"));
  }
  produce
    .option("--logical-types", 'When encoding, read a string such as "12.34" for an Avro decimal as a number')
    .option("--no-logical-types", "When encoding, read a string for an Avro decimal as its bytes");
  addRegistryOption(clientCommand(program, "consume", { isDestructive: false }))
    .description("Print the records of one or more topics and exit at the end of the log")
    .argument("[topic...]", "Topic names")
    .option("-t, --topic <name>", "Topic name, instead of an argument (repeatable)", collecting(String), [])
    .option("-f, --follow", "Keep waiting for new records")
    .addOption(
      new Option("-o, --from <position>", `Read from ${OFFSET_SPECS}`)
        .argParser(toReadPosition)
        .default({ kind: "start" }, "start"),
    )
    .addOption(
      new Option("--until <position>", "Stop before this offset or time, given as for --from")
        .argParser(toReadPosition)
        .conflicts("follow"),
    )
    .addOption(new Option("--from-beginning", "Same as --from start").hideHelp())
    .hook("preAction", (command) => {
      const { fromBeginning, from } = command.opts();
      if (fromBeginning && from.kind !== "start") note("--from-beginning contradicts --from; using --from");
    })
    .addOption(
      new Option("--last [count]", "Print only the last records")
        .argParser(parseCount)
        .preset(10)
        .conflicts(["from", "group"]),
    )
    .option("-n, --max-messages <count>", "Exit after this many records", parseCount)
    .option(
      "-g, --group <name>",
      "Consume as a member of this group; --from applies to partitions without a committed offset",
    )
    .addOption(
      new Option(
        "--share",
        "With --group, consume as a member of a share group; --from applies to a new group",
      ).conflicts(["until", "partition", "isolationLevel"]),
    )
    .option("-p, --partition <number>", "Read only this partition", parseNumber)
    .option("--json", "Print one JSON object per record, with key, headers, partition, offset and timestamp")
    .option("-K, --key-separator <text>", "Print each key before its value, separated by this text")
    .addOption(
      new Option("-F, --format <template>", "Print each record with this template").conflicts(["json", "keySeparator"]),
    )
    .addOption(
      new Option("--isolation-level <level>", "Choose whether records of open and aborted transactions are printed")
        .choices(["read_uncommitted", "read_committed"])
        .default("read_uncommitted"),
    )
    .option("--decode", "Print keys and values that have a schema id as JSON (default on a terminal)")
    .addOption(new Option("--decode-only <part>", "Decode only keys or only values").choices(["key", "value"]))
    .option("--no-decode", "Print keys and values as they are stored, even on a terminal")
    .option(
      "--logical-types",
      "When decoding, print Avro decimals, dates and times as such (default without --json or a piped --format)",
    )
    .option("--no-logical-types", "When decoding, print Avro logical types as their underlying bytes and integers")
    .detail("The template of `--format` has these placeholders:", {
      "%t": "Topic",
      "%p": "Partition",
      "%o": "Offset",
      "%k": "Key (also %k{hex} and %k{base64})",
      "%v": "Value (also %v{hex} and %v{base64})",
      "%K": "Key size in bytes, or -1 if null",
      "%V": "Value size in bytes, or -1 if null",
      "%d": "Timestamp in milliseconds (also %d{iso})",
      "%h": "Headers, as name=value,name=value",
      "%%": "A percent sign",
    })
    .detail(`Templates and separators accept the escapes ${ESCAPES}.`)
    .detail(
      "With `--group`, offsets are committed only for records that were printed. With `--share`, printed records " +
        "are accepted, and the command exits when the group has finished the existing records.",
    )
    .example("Print all records", "chronik consume orders")
    .example("Print the last ten records", "chronik consume orders --last")
    .example("Print the last record and all new ones", "chronik consume orders --last 1 --follow --json")
    .example("Resume from the group's committed offsets", "chronik consume orders --group billing")
    .example("Take one record from a share group's queue", "chronik consume jobs --group workers --share -n 1")
    .example("Print two topics with a template", "chronik consume orders refunds -F '%t %k %v\\n'")
    .example("Print the records from two hours to one hour ago", "chronik consume orders --from 2h --until 1h")
    .example("Convert Avro or Protobuf records to JSON", "chronik consume orders --decode | jq .total")
    .action(lazyAction("consume"));
}

function encodeOptions(part: "key" | "value"): Option[] {
  const [encode, prefix] = part === "key" ? ["--encode-key", "--key-"] : ["--encode", "--"];
  const subject = new Option(`${prefix}subject <subject>`, `Use this subject instead of <topic>-${part}`);
  const version = new Option(`${prefix}schema-version <version>`, "Use this version instead of the latest");
  return [
    new Option(encode, `Read each ${part} as JSON, and encode it with the latest schema of <topic>-${part}`),
    subject.argParser(parseName),
    version.argParser(parseVersion),
    new Option(`${prefix}schema-id <id>`, "Use the schema with this id")
      .argParser(parseCount)
      .conflicts([subject.attributeName(), version.attributeName()]),
    new Option(`${prefix}message <name>`, "Encode this Protobuf message instead of the first one").argParser(parseName),
  ];
}
