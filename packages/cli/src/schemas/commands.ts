import { InvalidArgumentError, Option } from "commander";
import type { CommandTraits } from "../command-traits.ts";
import { addRegistryOption } from "../connection-options.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseCount, parseName, parseVersion } from "../options.ts";

const LEVELS = ["BACKWARD", "FORWARD", "FULL"].flatMap((level) => [level, `${level}_TRANSITIVE`]).concat("NONE");
const MODES = ["READWRITE", "READONLY", "READONLY_OVERRIDE", "IMPORT"];

/** `chronik schemas …`. */
export function addSchemaCommands(program: DocumentedCommand): void {
  const schemas = program
    .command("schemas")
    .description("List, show, register, check, compare and delete the schemas in a schema registry");
  const command = (name: string, traits: CommandTraits, description: string) =>
    addRegistryOption(clientCommand(schemas, name, traits))
      .description(description)
      .option("--json", "Print one JSON object per line");
  command(
    "list",
    { isDestructive: false },
    "List all subjects with their latest version, or all versions of the given subjects",
  )
    .argument("[subject...]", "Subject names")
    .option("--deleted", "Include soft-deleted subjects and versions")
    .example("List all subjects", "chronik schemas list")
    .example("List the versions of one subject", "chronik schemas list orders-value")
    .action(lazyAction("listSchemas"));
  command("show", { isDestructive: false }, "Print a schema")
    .argument("[subject]", "Subject name (required without --id)")
    .argument("[version]", "Version number (default: latest)", parseVersion)
    .option("--id <id>", "Print the schema with this id, instead of a subject's", parseCount)
    .option("--deleted", "Also find a soft-deleted version")
    .example("Print the latest version", "chronik schemas show orders-value")
    .example("Print the schema whose id a record carries", "chronik schemas show --id 1")
    .action(lazyAction("showSchema"));
  addSchemaInput(command("register", { isDestructive: false }, "Register a schema as the next version of a subject"))
    .option("--dry-run", "Check the schema, without registering it")
    .example("Register a schema for the values of topic orders", "chronik schemas register orders-value order.avsc")
    .example(
      "Register a Protobuf schema that imports version 1 of subject money",
      "chronik schemas register invoices-value invoice.proto --reference money.proto=money:1",
    )
    .action(lazyAction("registerSchema"));
  addSchemaInput(
    command(
      "check",
      { isDestructive: false },
      "Check a schema against a subject (exit code 0 if compatible, 1 if not)",
    ),
  )
    .option(
      "--against <version>",
      "Check only this version (default: as the compatibility level requires)",
      parseVersion,
    )
    .example("Check a change, for example in CI", "chronik schemas check orders-value order.avsc")
    .action(lazyAction("checkSchema"));
  addFileOptions(
    command(
      "diff",
      { isDestructive: false },
      "Show the differences between two versions of a subject, or a version and a file",
    ),
  )
    .argument("<subject>", "Subject name")
    .argument(
      "[version]",
      "The older version (default: the one before the latest; with --file, the latest)",
      parseVersion,
    )
    .argument("[newer]", "The newer version (default: latest)", parseVersion)
    .option("-f, --file <file>", "Compare with the schema in this file")
    .example("Show what the latest version changed", "chronik schemas diff orders-value")
    .example("Compare a file with the latest version", "chronik schemas diff orders-value --file order.avsc")
    .action(lazyAction("diffSchemaVersions"));
  addConfirmOptions(command("delete", { isDestructive: true }, "Delete a subject or one of its versions"))
    .argument("<subject>", "Subject name")
    .argument("[version]", "Version number or latest (default: all versions)", parseVersion)
    .option("--permanent", "Also remove the schemas, so that records which use them can no longer be decoded")
    .example("Soft-delete version 1; its records can still be decoded", "chronik schemas delete orders-value 1")
    .action(lazyAction("deleteSchemas"));
  addSetting(
    command("compatibility", { isDestructive: false }, "Show or change the compatibility level"),
    "level",
    LEVELS,
  )
    .example("Show the registry's default level", "chronik schemas compatibility")
    .example(
      "Require backward and forward compatibility for one subject",
      "chronik schemas compatibility orders-value --set FULL",
    )
    .action(lazyAction("compatibilityCommand"));
  addSetting(
    command(
      "mode",
      { isDestructive: false },
      "Show or change the mode, which determines whether schemas can be written",
    ),
    "mode",
    MODES,
  )
    .option("--force", "Allow IMPORT although schemas exist")
    .example("Reject new versions of one subject", "chronik schemas mode orders-value --set READONLY")
    .example("Use the registry's mode again", "chronik schemas mode orders-value --reset")
    .action(lazyAction("modeCommand"));
}

function addSchemaInput(command: DocumentedCommand): DocumentedCommand {
  return addFileOptions(command)
    .argument("<subject>", "Subject name; clients use <topic>-value and <topic>-key by default")
    .argument("<file>", "An .avsc, .proto or .json file, or - for standard input")
    .option("--normalize", "Normalize the schema first, so that the order of its properties does not matter");
}

function addFileOptions(command: DocumentedCommand): DocumentedCommand {
  return command
    .addOption(
      choice("--type <type>", "Schema type, if the file extension does not give it", ["AVRO", "PROTOBUF", "JSON"]),
    )
    .option(
      "--reference <name=subject:version>",
      "Resolve a type name, import or $ref with this subject, by default its latest version (repeatable)",
      collecting(parseReference),
      [],
    );
}

function addSetting(command: DocumentedCommand, noun: string, values: readonly string[]): DocumentedCommand {
  return command
    .argument("[subject]", "Subject name (default: the whole registry)", parseName)
    .addOption(choice(`--set <${noun}>`, `Set the ${noun}`, values))
    .addOption(new Option("--reset", `Remove the ${noun}, so that the default applies`).conflicts("set"));
}

/** Returns an option that accepts its choices in any case. */
function choice(flags: string, description: string, values: readonly string[]): Option {
  const option = new Option(flags, description).choices(values);
  const parse = option.parseArg!;
  return option.argParser((text, before) => parse(text.toUpperCase().replaceAll("-", "_"), before));
}

function parseReference(text: string): object {
  const [, name, subject, version = "latest"] = /^([^=]+)=(.+?)(?::(\d+|latest))?$/s.exec(text) ?? [];
  if (name === undefined) throw new InvalidArgumentError("It must be name=subject or name=subject:version.");
  return { name, subject, version: parseVersion(version) };
}
