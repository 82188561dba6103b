import { OFFSET_SPECS } from "@chronik/client";
import { Option } from "commander";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseName, toOffsetSpec } from "../options.ts";
import { parseNumber } from "../run-command.ts";

/** `chronik groups …`. */
export function addGroupCommands(program: DocumentedCommand): void {
  const groups = program
    .command("groups")
    .description("List, describe, reset and delete consumer groups and share groups");
  clientCommand(groups, "list", { isDestructive: false })
    .description("List groups with their states and types")
    .option("--json", "Print one JSON object per line")
    .example("List all groups", "chronik groups list")
    .action(lazyAction("listGroupsCommand"));
  clientCommand(groups, "describe", { isDestructive: false })
    .argument("<group...>", "Group ids")
    .description("Show offsets, lag and members")
    .option("--topic <name>", "Show only the partitions of this topic (repeatable)", collecting(String), [])
    .option("--json", "Print one JSON object per line")
    .example("Show a group's lag in each partition", "chronik groups describe billing")
    .action(lazyAction("describeGroupsCommand"));
  clientCommand(groups, "reset", { isDestructive: true })
    .argument("<group>", "A group without active members", parseName)
    .description("Reset a group's offsets (dry run unless --yes is given)")
    .addOption(new Option("--to <position>", `Reset to ${OFFSET_SPECS}`).argParser(toOffsetSpec).makeOptionMandatory())
    .option(
      "--topic <name>",
      "Reset only this topic (repeatable; default: all topics with offsets)",
      collecting(String),
      [],
    )
    .option("--partition <number>", "Reset only this partition of each topic (repeatable)", collecting(parseNumber), [])
    .option("--share", "If the group does not exist, create a share group instead of a consumer group")
    .addOption(new Option("--dry-run", "Show the new offsets without applying them (the default)").conflicts("yes"))
    .option("--yes", "Apply the reset")
    .option("--json", "Print one JSON object per line")
    .example("Preview a rewind by one hour", "chronik groups reset billing --to 1h")
    .example("Consume one topic again from its start", "chronik groups reset billing --topic orders --to start --yes")
    .action(lazyAction("resetGroup"));
  addConfirmOptions(clientCommand(groups, "delete", { isDestructive: true }))
    .argument("<group...>", "Group ids")
    .description("Delete empty groups and their offsets")
    .option("--json", "Print one JSON object per line")
    .example("Delete a group whose consumers have stopped", "chronik groups delete billing")
    .action(lazyAction("deleteGroupsCommand"));
  addConfirmOptions(clientCommand(groups, "delete-offsets", { isDestructive: true }))
    .argument("<group>", "Group id")
    .argument("<topic...>", "Topic names")
    .description("Delete a group's offsets for topics that it no longer consumes")
    .option("--json", "Print one JSON object per line")
    .example("Stop counting a group's lag in one topic", "chronik groups delete-offsets billing refunds")
    .action(lazyAction("deleteOffsetsCommand"));
}
