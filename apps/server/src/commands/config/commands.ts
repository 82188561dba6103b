import { type CommandTraits, type DocumentedCommand, run, subcommand } from "@chronik/cli";
import type { Option } from "commander";
import type { StartFlags } from "../flags.ts";
import { type CheckFlags, checkConfig } from "./check.ts";
import { type ListFlags, listConfig } from "./list.ts";

/** Adds `chronik config`, which inspects a node's configuration without starting it. */
export function addConfigCommands(program: DocumentedCommand): void {
  const config = program
    .command("config")
    .description("Check or list a node's configuration without starting it")
    .detail(
      "Both commands accept the options of `chronik start`. To validate a command line, replace `start` with " +
        "`config check`. To change the settings of a running cluster, use `chronik configs`.",
    );
  command(program, config, "check", { isDestructive: false })
    .description("Validate a configuration (exit code 0 if chronik start would accept it, 1 if not)")
    .argument("[file]", "Path of a server.properties file (same as --config)")
    .option("--json", "Print one JSON object")
    .example("Check a file together with the KAFKA_* variables", "chronik config check server.properties")
    .action((file: string | undefined, flags: CheckFlags) =>
      run((output) => checkConfig(file === undefined ? flags : { config: file, ...flags }, output)),
    );
  command(program, config, "list", { isDestructive: false })
    .description("List every setting with its value, default and source")
    .argument("[file]", "Path of a server.properties file (same as --config)")
    .argument("[name...]", "Show only settings whose names contain this text")
    .option("--changed", "Show only settings that differ from their defaults")
    .option("--json", "Print one JSON object per line")
    .example("Show the settings that differ from the defaults", "chronik config list --changed server.properties")
    .example("Show the settings with retention in their names", "chronik config list retention")
    .action((file: string | undefined, names: readonly string[], flags: ListFlags) =>
      run((output) => listConfig(file === undefined ? [] : [file, ...names], flags, output)),
    );
}

/**
 * Flags of `start` that do not affect the configuration. They are accepted but hidden, so that a start command line can
 * be reused.
 */
const WITHOUT_MEANING: ReadonlySet<keyof StartFlags> = new Set(["logFormat", "logLevel", "print", "supervised"]);

function command(
  program: DocumentedCommand,
  parent: DocumentedCommand,
  name: string,
  traits: CommandTraits,
): DocumentedCommand {
  const made = subcommand(parent, name, traits);
  const start = program.commands.find((each) => each.name() === "start")!;
  for (const option of start.options) made.addOption(isIrrelevant(option) ? hidden(option) : option);
  return made;
}

function isIrrelevant(option: Option): boolean {
  return WITHOUT_MEANING.has(option.attributeName() as keyof StartFlags);
}

function hidden(option: Option): Option {
  return Object.create(option, { hidden: { value: true } }) as Option;
}
