import type { Command } from "commander";
import { addAclCommands } from "./acls/commands.ts";
import { addBackupCommands } from "./backup/commands.ts";
import { addRebalanceCommand } from "./balance/commands.ts";
import { addCompletionCommand } from "./completion/commands.ts";
import { addConfigCommands } from "./configs/commands.ts";
import { addFeatureCommands } from "./features/commands.ts";
import { addGroupCommands } from "./groups/commands.ts";
import { addMemberCommands } from "./members/commands.ts";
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

/** Adds the client commands to a program. Returns `member`, to which the server adds its offline subcommand. */
export function addClientCommands(program: Command): { readonly member: Command } {
  addCompletionCommand(program);
  addRecordCommands(program);
  addTopicCommands(program);
  addPartitionCommands(program);
  addSchemaCommands(program);
  addGroupCommands(program);
  addQueueCommands(program);
  addTransactionCommands(program);
  addConfigCommands(program);
  addUserCommands(program);
  addAclCommands(program);
  addTokenCommands(program);
  addQuotaCommands(program);
  addStatusCommand(program);
  addRebalanceCommand(program);
  addFeatureCommands(program);
  addBackupCommands(program);
  return { member: addMemberCommands(program) };
}
