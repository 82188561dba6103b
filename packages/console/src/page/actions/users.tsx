import type { NewUser, UserList } from "../../api.ts";
import { linkTo } from "../address.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { textIn } from "./form.ts";
import { useActionColumn } from "./permitted.tsx";

type User = UserList["users"][number];

const COLUMNS: readonly Column<User>[] = [
  {
    head: "User",
    cell: ({ user }) => (
      <a href={linkTo(["access", "acls"], { search: `User:${user}` })} title="Show the user's ACLs">
        <Untrusted text={user} />
      </a>
    ),
  },
  {
    head: "Mechanisms",
    cell: ({ credentials }) => credentials.map(({ mechanism }) => mechanism).join(", "),
    isExtra: true,
  },
];

export function Users({ search }: { search: string }) {
  const users = useLive<UserList>("users", 10_000);
  const columns = [...COLUMNS, ...useActionColumn<User>(["alterCluster"], ({ user }) => <DeleteUser user={user} />)];
  return (
    <>
      <div class="tools spread">
        <Search label="Search users" value={search} onSearch={(text) => replaceAddress(["access"], { search: text })} />
        {users.data !== undefined && <CreateUser />}
      </div>
      <Loaded of={users}>
        {(data) => {
          const rows = data.users.filter(({ user }) => user.toLowerCase().includes(search.toLowerCase()));
          if (rows.length === 0) return <Empty title={search === "" ? "No SCRAM users" : "No matching users"} />;
          return <Table caption="SCRAM users" columns={columns} rows={rows} rowKey={({ user }) => user} />;
        }}
      </Loaded>
    </>
  );
}

function CreateUser() {
  const run = async (form: FormData) => {
    const body: NewUser = { user: textIn(form, "user").trim(), password: textIn(form, "password") };
    if (body.password !== textIn(form, "repeated")) throw new Error("The passwords do not match.");
    await requestJson("users", { method: "POST", body });
    return { message: `Created user ${body.user}.` };
  };
  return (
    <Action label="Create user" needs="alterCluster" class="primary">
      <ActionDialog
        title="Create a user"
        consequence={
          "The user can authenticate with SCRAM immediately, and gets the permissions of all ACLs that match its " +
          "name. The password cannot be shown again."
        }
        confirmLabel="Create user"
        run={run}
      >
        <label>
          Name
          <input name="user" required />
        </label>
        <div class="pair">
          <label>
            Password
            <input name="password" type="password" required autocomplete="new-password" />
          </label>
          <label>
            Repeat the password
            <input name="repeated" type="password" required autocomplete="new-password" />
          </label>
        </div>
      </ActionDialog>
    </Action>
  );
}

function DeleteUser({ user }: { user: string }) {
  const run = async () => {
    await requestJson("users", { method: "DELETE", body: { user } });
    return { message: `Deleted user ${user}.` };
  };
  return (
    <Action label="Delete" needs="alterCluster" subject={`user ${user}`} class="quiet">
      <ActionDialog
        title="Delete user"
        subject={user}
        consequence={
          "Clients can no longer authenticate as this user with SCRAM. Its ACLs remain, and apply to a new user with " +
          "the same name."
        }
        confirmLabel="Delete user"
        isDestructive
        run={run}
      />
    </Action>
  );
}
