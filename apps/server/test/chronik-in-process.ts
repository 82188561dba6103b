import { EventEmitter } from "node:events";
import { createRequire } from "node:module";
import { addClientCommands, applyConventions, DocumentedCommand } from "@chronik/cli";
import { type ConsumeFlags, Interruption, NonBlockingOutput, printRecords } from "@chronik/cli/testing";
import { addRestoreCommand } from "../src/commands/restore/commands.ts";
import type { RunningKafka } from "../src/embedded/types.ts";
import { RecordedOutput } from "./storage-directory.ts";

// Only the bundle has the worker thread of the object store.
const built: typeof import("@chronik/cli/client-commands") = createRequire(import.meta.url)(
  "../dist/client-commands.js",
);

export interface CommandResult {
  readonly code: number | null;
  readonly output: string;
}

type Implementation = (...values: unknown[]) => Promise<number>;

const IMPLEMENTATIONS: Readonly<Record<string, unknown>> = {
  "acls create": built.createAclsCommand,
  "acls list": built.listAclsCommand,
  "backup confirm-move": built.confirmMove,
  "backup list": built.listBackup,
  "backup now": built.backUpNow,
  "backup release": built.releaseHold,
  "backup repair": built.repairBackup,
  "backup verify": built.verifyBackup,
  "configs describe": built.describeConfigsCommand,
  "configs set": built.setConfigsCommand,
  consume,
  "features describe": built.describeFeatures,
  "features finalize": built.finalizeFeatures,
  "groups describe": built.describeGroupsCommand,
  "partitions acknowledge-loss": built.acknowledgeLoss,
  "partitions elect": built.electLeadersCommand,
  "partitions move": built.movePartitions,
  restore: built.restoreTopic,
  "schemas register": built.registerSchema,
  status: built.showStatus,
  "topics alter": built.alterTopic,
  "topics create": built.createTopicsCommand,
  "topics describe": built.describeTopicsCommand,
  "topics trim": built.trimTopic,
  "transactions list": built.listTransactionsCommand,
  "users create": built.createUserCommand,
  "users delete": built.deleteUsersCommand,
  "users list": built.listUsersCommand,
};

/**
 * Runs a client command in this process, because starting one costs more than most tests. The output ends with the
 * error message, if any. It lacks the notes, which go to this process's standard error. Commands are not confirmed,
 * because a test worker has no terminal.
 */
export async function chronik({ brokers }: Pick<RunningKafka, "brokers">, line: string): Promise<CommandResult> {
  const program = new DocumentedCommand();
  addClientCommands(program);
  addRestoreCommand(program);
  applyConventions(program);
  const words = line.split(" ");
  const name = Object.keys(IMPLEMENTATIONS).find((each) => `${line} `.startsWith(`${each} `));
  if (name === undefined) throw new Error(`add the command to IMPLEMENTATIONS: ${line}`);
  const command = name
    .split(" ")
    .reduce((parent, word) => parent.commands.find((each) => each.name() === word)!, program);
  const output = new RecordedOutput();
  let code = 0;
  command.exitOverride().action(async (...values) => {
    try {
      code = await (IMPLEMENTATIONS[name] as Implementation)(...values.slice(0, -1), output);
    } catch (error) {
      const isUsageError = (error as Error).name === "UsageError";
      if (!isUsageError && (error as { code?: unknown }).code === undefined) throw error;
      code = isUsageError ? 2 : 1;
      output.line(`chronik: ${(error as Error).message}`);
    }
  });
  await program.parseAsync([...words, "-b", brokers.join()], { from: "user" });
  return { code, output: output.lines.map((each) => `${each}\n`).join("") };
}

/** The built command would write to this process's standard output, and handle its signals. */
function consume(topics: readonly string[], flags: ConsumeFlags, lines: RecordedOutput): Promise<unknown> {
  const write = (_fd: number, bytes: Uint8Array) => {
    lines.lines.push(...Buffer.from(bytes).toString().split("\n").slice(0, -1));
    return bytes.length;
  };
  const output = new NonBlockingOutput({ fd: -1, write });
  return printRecords(topics, flags, { output, interruption: new Interruption(new EventEmitter()) });
}
