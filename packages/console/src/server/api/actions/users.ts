import { deleteUser, listUsers, upsertUser } from "@chronik/client";
import * as z from "zod/mini";
import type { NewUser, UserList } from "../../../api.ts";
import { type ApiRequest, RequestError } from "../api-request.ts";
import { parseBody } from "../request-body.ts";
import { exclusively } from "./exclusively.ts";
import { NAME } from "./fields.ts";

const USER = z.strictObject({ user: NAME });
const NEW_USER = z.strictObject({ user: NAME, password: NAME });

/** `GET users` */
export async function readUsers({ cluster }: ApiRequest): Promise<UserList> {
  return { users: await listUsers(cluster) };
}

/** `POST users` */
export async function createUser({ cluster, body }: ApiRequest): Promise<void> {
  const { user, password } = parseBody<NewUser>(body, NEW_USER, '{"user": "…", "password": "…"}');
  if (/^user:/i.test(user)) {
    throw new RequestError(400, `enter the name without the prefix "User:", which only ACL principals have`);
  }
  await exclusively(`user ${user}`, async () => {
    // The broker would replace the password, and so lock out the user's clients.
    if ((await listUsers(cluster)).some((each) => each.user === user)) {
      throw new RequestError(409, `user ${user} already exists; to change its password, run chronik users update`);
    }
    await upsertUser(cluster, user, { password });
  });
}

/** `DELETE users` */
export async function removeUser({ cluster, body, username }: ApiRequest): Promise<void> {
  const { user } = parseBody(body, USER, '{"user": "…"}');
  // Credentials are deleted one at a time, and the session would end before the last one.
  if (user === username) throw new RequestError(409, `you are signed in as ${user}; delete it as another user`);
  const found = (await listUsers(cluster)).find((each) => each.user === user);
  if (found === undefined) throw new RequestError(404, `there is no user ${user}`);
  const mechanisms = found.credentials.map(({ mechanism }) => mechanism);
  const remaining = await deleteUser(cluster, user, mechanisms);
  if (remaining !== null) throw new RequestError(409, `deleted the SCRAM credentials, but ${remaining}`);
}
