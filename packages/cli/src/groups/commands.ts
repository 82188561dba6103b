import { OFFSET_SPECS } from "@chronik/client";
import { type Command, Option } from "commander";
import { loadClientCommands } from "../load-client-commands.ts";
import { addClientOptions, collecting, toOffsetSpec } from "../options.ts";
import { parseNumber, run, withUsageExit } from "../run-command.ts";
import type { DeleteFlags, DescribeFlags, ListFlags, ResetFlags } from "./group-commands.ts";

/** `chronik groups …`. */
export function addGroupCommands(program: Command): void {
  const groups = withUsageExit(program.command("groups")).description(
    "List, describe, reset and delete consumer groups",
  );
  const command = (words: string) => addClientOptions(withUsageExit(groups.command(words)));
  command("list")
    .description("List groups and their states")
    .option("--json", "Print one JSON object per line")
    .action((flags: ListFlags) => run(async (output) => (await loadClientCommands()).listGroupsCommand(flags, output)));
  command("describe")
    .argument("<group...>")
    .description("Show committed offsets, lag and members")
    .option("--json", "Print one JSON object per line")
    .action((names: readonly string[], flags: DescribeFlags) =>
      run(async (output) => (await loadClientCommands()).describeGroupsCommand(names, flags, output)),
    );
  command("reset")
    .argument("<group>", "A group without active members")
    .description("Reset a group's offsets (dry run unless --yes is given)")
    .addOption(new Option("--to <position>", `Reset to ${OFFSET_SPECS}`).argParser(toOffsetSpec).makeOptionMandatory())
    .option(
      "--topic <name>",
      "Reset only this topic (repeatable; default: all topics with committed offsets)",
      collecting(String),
      [],
    )
    .option("--partition <number>", "Reset only this partition of each topic", parseNumber)
    .option("--yes", "Apply the reset")
    .option("--json", "Print one JSON object per line")
    .action((group: string, flags: ResetFlags) =>
      run(async (output) => (await loadClientCommands()).resetGroup(group, flags, output)),
    );
  command("delete")
    .argument("<group...>")
    .description("Delete empty groups and their offsets")
    .option("--json", "Print one JSON object per line")
    .action((names: readonly string[], flags: DeleteFlags) =>
      run(async (output) => (await loadClientCommands()).deleteGroupsCommand(names, flags, output)),
    );
}
