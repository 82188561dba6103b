import type { Command } from "commander";
import { addCompletionCommand } from "./completion/commands.ts";
import { addGroupCommands } from "./groups/commands.ts";
import { addMemberCommands } from "./members/commands.ts";
import { addPartitionCommands } from "./partitions/commands.ts";
import { addRecordCommands } from "./records/commands.ts";
import { addStatusCommand } from "./status/commands.ts";
import { addTopicCommands } from "./topics/commands.ts";

/** Adds the client commands to a program. Returns `member`, to which the server adds its offline subcommand. */
export function addClientCommands(program: Command): { readonly member: Command } {
  addCompletionCommand(program);
  addRecordCommands(program);
  addTopicCommands(program);
  addPartitionCommands(program);
  addGroupCommands(program);
  addStatusCommand(program);
  return { member: addMemberCommands(program) };
}
