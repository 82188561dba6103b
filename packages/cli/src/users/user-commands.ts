import {
  ClientError,
  type Cluster,
  deleteUser,
  listUsers,
  SCRAM_ITERATIONS,
  SCRAM_MECHANISMS,
  type ScramMechanism,
  type ScramUser,
  upsertUser,
} from "@chronik/client";
import type { ConfirmFlags } from "../confirm.ts";
import { previewAndApply } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type Columns, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { type PasswordFlags, readNewPassword } from "./new-password.ts";

export interface UserFlags extends CommandFlags, PasswordFlags, ConfirmFlags {
  readonly mechanism?: ScramMechanism;
  readonly iterations?: number;
  readonly ifNotExists?: true;
}

const COLUMNS: Columns<ScramUser> = {
  USER: ({ user }) => user,
  MECHANISMS: (user) => mechanismsOf(user).join(","),
  ITERATIONS: ({ credentials }) => credentials.map(({ iterations }) => iterations).join(","),
};

/** `chronik users list`. */
export function listUsersCommand(flags: CommandFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    printTable(output, flags, await listUsers(cluster), COLUMNS);
    return 0;
  });
}

/** `chronik users create`. The protocol only has an upsert, so this checks that the user does not exist. */
export function createUserCommand(user: string, flags: UserFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    // Check before prompting, and again afterwards, because the prompt can stay open for a long time.
    const password = (await exists(cluster, user)) ? null : await readNewPassword(user, flags);
    if (password === null || (await exists(cluster, user))) {
      if (!flags.ifNotExists) {
        throw new ClientError("REFUSED", `user ${user} already exists; change its password with chronik users update`);
      }
      printOutcome(output, flags, `user ${user} already exists and was not changed`, { user, result: "exists" });
      return 0;
    }
    const mechanisms = flags.mechanism === undefined ? SCRAM_MECHANISMS : [flags.mechanism];
    await upsertUser(cluster, user, { password, mechanisms, iterations: flags.iterations ?? SCRAM_ITERATIONS.min });
    const text = `created user ${user} (${mechanisms.join(", ")})`;
    printOutcome(output, flags, text, { user, mechanisms, result: "created" });
    return 0;
  });
}

/** `chronik users update`. */
export function updateUserCommand(user: string, flags: UserFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const found = userNamed(await listUsers(cluster), user);
    const password = await readNewPassword(user, flags);
    const mechanisms = flags.mechanism === undefined ? mechanismsOf(found) : [flags.mechanism];
    const iterations = flags.iterations ?? Math.max(...found.credentials.map((each) => each.iterations));
    const remaining = await upsertUser(cluster, user, { password, mechanisms, iterations });
    const text = `changed the password of user ${user} (${mechanisms.join(", ")})`;
    if (remaining !== null) throw new ClientError("REFUSED", `${text}, but ${remaining}`);
    printOutcome(output, flags, text, { user, mechanisms, result: "updated" });
    const unchanged = mechanismsOf(found).find((each) => !mechanisms.includes(each));
    if (unchanged !== undefined) note(`the previous password of user ${user} still works with ${unchanged}`);
    return 0;
  });
}

/** `chronik users delete`. */
export function deleteUsersCommand(names: readonly string[], flags: UserFlags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    const { mechanism: only } = flags;
    const users = await listUsers(cluster);
    const items = [...new Set(names)].map((user) => {
      const credentials = userNamed(users, user).credentials.filter((each) => !only || each.mechanism === only);
      if (credentials.length === 0) throw new ClientError("REFUSED", `user ${user} has no credential for ${only}`);
      // The broker would close the connection before the remaining credentials are deleted.
      if (credentials.some(({ mechanism }) => cluster.authenticatesAs(user, mechanism))) {
        throw new ClientError("REFUSED", `you are authenticated as user ${user}; delete it as another user`);
      }
      return { user, credentials };
    });
    const who = `${items.length === 1 ? "user" : "users"} ${items.map(({ user }) => user).join(", ")}`;
    const what = only === undefined ? who : `the ${only} credential of ${who}`;
    const apply = async () => {
      const results: (string | null)[] = [];
      for (const each of items) results.push(await deleteUser(cluster, each.user, mechanismsOf(each)));
      const remaining = results.filter((each) => each !== null).join("; and ");
      if (remaining) throw new ClientError("REFUSED", `deleted the SCRAM credentials of ${who}, but ${remaining}`);
    };
    return previewAndApply({ verb: "Delete", what, items, columns: COLUMNS, apply }, flags, output);
  });
}

async function exists(cluster: Cluster, name: string): Promise<boolean> {
  return (await listUsers(cluster)).some(({ user }) => user === name);
}

function userNamed(users: readonly ScramUser[], name: string): ScramUser {
  const found = users.find(({ user }) => user === name);
  if (found !== undefined) return found;
  throw new ClientError("REFUSED", `user ${name} does not exist; list the users with chronik users list`);
}

function mechanismsOf({ credentials }: ScramUser): ScramMechanism[] {
  return credentials.map(({ mechanism }) => mechanism);
}
