/** @module-tag long */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { addClientCommands, DocumentedCommand } from "@chronik/cli";
import * as commands from "@chronik/cli/client-commands";
import { afterAll, beforeAll, it } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { RunningNode } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";
import { ADMIN_STEPS, ADMIN_USER, AdminSession, BROKER_SETTINGS } from "./admin-scenario.ts";

/** Parses the arguments as `chronik` does, and runs the command in this process. */
async function runInProcess(words: readonly string[]): Promise<readonly string[]> {
  const output = new RecordedOutput();
  const program = new DocumentedCommand();
  addClientCommands(program);
  const noun = program.commands.find((each) => each.name() === words[0])!;
  const verb = noun.commands.find((each) => each.name() === words[1])!;
  const implementation = IMPLEMENTATIONS[`${noun.name()} ${verb.name()}`] as (...values: unknown[]) => Promise<number>;
  verb.action(async (...values) => void (await implementation(...values.slice(0, -1), output)));
  await program.parseAsync(words, { from: "user" });
  return output.lines;
}

const IMPLEMENTATIONS: Readonly<Record<string, unknown>> = {
  "acls create": commands.createAclsCommand,
  "acls delete": commands.deleteAclsCommand,
  "acls list": commands.listAclsCommand,
  "configs delete": commands.deleteConfigsCommand,
  "configs describe": commands.describeConfigsCommand,
  "configs set": commands.setConfigsCommand,
  "partitions list": commands.listPartitions,
  "quotas delete": commands.deleteQuotasCommand,
  "quotas list": commands.listQuotasCommand,
  "quotas set": commands.setQuotasCommand,
  "tokens create": commands.createTokenCommand,
  "tokens expire": commands.expireTokenCommand,
  "tokens list": commands.listTokensCommand,
  "tokens renew": commands.renewTokenCommand,
  "topics create": commands.createTopicsCommand,
  "topics list": commands.listTopics,
  "topics trim": commands.trimTopic,
  "transactions abort": commands.abortTransactionCommand,
  "transactions describe": commands.describeTransactionsCommand,
  "transactions list": commands.listTransactionsCommand,
  "users create": commands.createUserCommand,
  "users delete": commands.deleteUsersCommand,
  "users list": commands.listUsersCommand,
  "users update": commands.updateUserCommand,
};

const directory = mkdtempSync(join(tmpdir(), "chronik-admin-"));
let node: RunningNode;
beforeAll(async () => {
  const configs = {
    ...BROKER_SETTINGS,
    listeners: "CLIENTS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
    "listener.security.protocol.map": "CLIENTS:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
    "chronik.bootstrap.users": ADMIN_USER,
    "super.users": "User:admin",
  };
  node = await startNode({ memory: true, configs });
});
afterAll(async () => {
  await node.close();
  rmSync(directory, { recursive: true });
});

it.each(Object.entries(ADMIN_STEPS))("administers %s", (_name, step) => {
  return step(new AdminSession(runInProcess, `127.0.0.1:${node.port}`, directory));
});
