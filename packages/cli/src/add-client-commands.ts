import { addAclCommands } from "./acls/commands.ts";
import { addBackupCommands } from "./backup/commands.ts";
import { addRebalanceCommand } from "./balance/commands.ts";
import { addCompareCommand } from "./compare/commands.ts";
import { addConfigCommands } from "./configs/commands.ts";
import type { DocumentedCommand } from "./documented-command.ts";
import { addFeatureCommands } from "./features/commands.ts";
import { addGroupCommands } from "./groups/commands.ts";
import { addMemberCommands } from "./members/commands.ts";
import { addMirrorCommands } from "./mirror/commands.ts";
import { addPartitionCommands } from "./partitions/commands.ts";
import { addQueueCommands } from "./queues/commands.ts";
import { addQuotaCommands } from "./quotas/commands.ts";
import { addRecordCommands } from "./records/commands.ts";
import { addSchemaCommands } from "./schemas/commands.ts";
import { addStatusCommand } from "./status/commands.ts";
import { addTokenCommands } from "./tokens/commands.ts";
import { addTopicCommands } from "./topics/commands.ts";
import { addTransactionCommands } from "./transactions/commands.ts";
import { addUserCommands } from "./users/commands.ts";

/** The headings of the commands in `chronik --help`, and in the index of the CLI reference. */
export const COMMAND_GROUPS = {
  nodes: "Run nodes:",
  data: "Work with topics and records:",
  access: "Control access:",
  cluster: "Operate a cluster:",
  directories: "Work with data directories:",
  help: "Get help:",
} as const;

/** Adds the client commands to a program. Returns those to which the server adds a subcommand that opens a directory. */
export function addClientCommands(
  program: DocumentedCommand,
): Readonly<Record<"member" | "mirror", DocumentedCommand>> {
  program.commandsGroup(COMMAND_GROUPS.data);
  addRecordCommands(program);
  addTopicCommands(program);
  addPartitionCommands(program);
  addGroupCommands(program);
  addQueueCommands(program);
  addSchemaCommands(program);
  addTransactionCommands(program);
  program.commandsGroup(COMMAND_GROUPS.access);
  addUserCommands(program);
  addAclCommands(program);
  addTokenCommands(program);
  addQuotaCommands(program);
  program.commandsGroup(COMMAND_GROUPS.cluster);
  addStatusCommand(program);
  const member = addMemberCommands(program);
  addRebalanceCommand(program);
  addConfigCommands(program);
  addFeatureCommands(program);
  addBackupCommands(program);
  const mirror = addMirrorCommands(program);
  addCompareCommand(program);
  return { member, mirror };
}
