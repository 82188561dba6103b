import { useState } from "preact/hooks";
import type { AclEntry, AclList } from "../../api.ts";
import { useLive } from "../live.ts";
import { replaceAddress } from "../navigation.ts";
import { Empty, Loaded } from "../parts/notice.tsx";
import { Search } from "../parts/search.tsx";
import { type Column, Table } from "../parts/table.tsx";
import { Untrusted } from "../parts/text.tsx";
import { requestJson } from "../request.ts";
import { aclWord, describeAcl, describeResource } from "./acl-text.ts";
import { Action, ActionDialog } from "./dialog.tsx";
import { useActionColumn } from "./permitted.tsx";
import { Select } from "./select.tsx";

const COLUMNS: readonly Column<AclEntry>[] = [
  { head: "Principal", cell: ({ principal }) => <Untrusted text={principal} /> },
  {
    head: "Permission",
    cell: ({ permission, operation }) => (
      <>
        <span class={permission === "DENY" ? "deny" : "muted"}>{aclWord(permission)}</span> {aclWord(operation)}
      </>
    ),
  },
  { head: "Resource", cell: (acl) => <Untrusted text={describeResource(acl)} /> },
  { head: "Host", cell: ({ host }) => <Untrusted text={host === "*" ? "any" : host} /> },
];

const CLUSTER_NAME = "kafka-cluster";
const INITIAL: AclEntry = {
  principal: "",
  permission: "ALLOW",
  operation: "READ",
  resourceType: "TOPIC",
  patternType: "LITERAL",
  resourceName: "",
  host: "*",
};

export function Acls({ search }: { search: string }) {
  const list = useLive<AclList>("acls", 10_000);
  const columns = [...COLUMNS, ...useActionColumn<AclEntry>(["alterCluster"], (acl) => <DeleteAcl acl={acl} />)];
  const matches = (acl: AclEntry) => {
    return `${acl.principal} ${describeAcl(acl)}`.toLowerCase().includes(search.toLowerCase());
  };
  const onSearch = (text: string) => replaceAddress(["access", "acls"], { search: text });
  return (
    <>
      <div class="tools spread">
        <Search label="Search ACLs" value={search} onSearch={onSearch} />
        {list.data?.acls && (
          <Action label="Create ACL" needs="alterCluster" class="primary">
            <CreateDialog operations={list.data.operations} />
          </Action>
        )}
      </div>
      <Loaded of={list}>
        {({ acls }) => {
          if (acls === null) {
            return (
              <Empty title="ACLs are not enabled">To enforce ACLs, set authorizer.class.name on every node.</Empty>
            );
          }
          const rows = acls.filter(matches);
          if (rows.length === 0) return <Empty title={search === "" ? "No ACLs" : "No matching ACLs"} />;
          return (
            <div class="acls">
              <Table caption="ACLs" columns={columns} rows={rows} rowKey={(acl) => JSON.stringify(acl)} />
            </div>
          );
        }}
      </Loaded>
    </>
  );
}

function CreateDialog({ operations }: Pick<AclList, "operations">) {
  const [draft, setDraft] = useState(INITIAL);
  const acl = aclOf(draft);
  const isComplete = Object.values(acl).every((value) => value !== "");
  const change = (changes: Partial<AclEntry>) => setDraft((before) => ({ ...before, ...changes }));
  const select = (label: string, field: keyof AclEntry, names: readonly string[]) => (
    <Select label={label} value={draft[field]} options={optionsOf(names)} onChange={(to) => change({ [field]: to })} />
  );
  const input = (label: string, field: keyof AclEntry, placeholder: string) => (
    <label>
      {label}
      <input
        required
        placeholder={placeholder}
        value={draft[field]}
        onInput={(event) => change({ [field]: event.currentTarget.value })}
      />
    </label>
  );
  const chooseType = (resourceType: string) => {
    const own = operations[resourceType]!;
    change({ resourceType, operation: own.includes(draft.operation) ? draft.operation : own[0]! });
  };
  const run = async () => {
    await requestJson("acls", { method: "POST", query: { strict: "true" }, body: { acls: [acl] } });
    return { message: `Created an ACL that ${describeAcl(acl)}.` };
  };
  return (
    <ActionDialog
      title="Create an ACL"
      consequence={
        <>
          {isComplete && <Untrusted text={`This ${describeAcl(acl)}. `} />}
          {acl.permission === "DENY" && "A Deny ACL overrides every Allow ACL. "}
          The ACL applies to connected clients immediately.
        </>
      }
      confirmLabel="Create ACL"
      isDestructive={acl.permission === "DENY"}
      run={run}
    >
      <div class="pair">
        {input("Principal", "principal", "User:alice")}
        {input("Host", "host", "* for any")}
        <Select
          label="Resource type"
          value={draft.resourceType}
          options={optionsOf(Object.keys(operations))}
          onChange={chooseType}
        />
        {draft.resourceType !== "CLUSTER" && select("Match", "patternType", ["LITERAL", "PREFIXED"])}
      </div>
      {draft.resourceType !== "CLUSTER" &&
        (draft.patternType === "PREFIXED"
          ? input("Name prefix", "resourceName", "orders-")
          : input("Resource name", "resourceName", "* for all"))}
      <div class="pair">
        {select("Permission", "permission", ["ALLOW", "DENY"])}
        {select("Operation", "operation", [...operations[draft.resourceType]!, "ALL"])}
      </div>
    </ActionDialog>
  );
}

/** Completes the form's input: a bare name is a user, and the cluster has a fixed name. */
function aclOf(draft: AclEntry): AclEntry {
  const name = draft.principal.trim().replace(/^user\s*:\s*/i, "User:");
  const principal = name === "" || name.includes(":") ? name : `User:${name}`;
  const resource =
    draft.resourceType === "CLUSTER"
      ? { patternType: "LITERAL", resourceName: CLUSTER_NAME }
      : { resourceName: draft.resourceName.trim() };
  return { ...draft, ...resource, principal, host: draft.host.trim() };
}

function optionsOf(names: readonly string[]): (readonly [string, string])[] {
  return names.map((name) => [name, aclWord(name)]);
}

function DeleteAcl({ acl }: { acl: AclEntry }) {
  const phrase = `the ACL that ${describeAcl(acl)}`;
  const effect =
    acl.permission === "DENY"
      ? "Clients gain this access immediately if another ACL allows it."
      : "Clients that rely on it lose this access immediately.";
  const run = async () => {
    await requestJson("acls", { method: "DELETE", body: { acls: [acl] } });
    return { message: `Deleted ${phrase}.` };
  };
  return (
    <Action label="Delete" needs="alterCluster" subject={phrase} class="quiet">
      <ActionDialog
        title="Delete an ACL"
        consequence={<Untrusted text={`This deletes ${phrase}. ${effect}`} />}
        confirmLabel="Delete ACL"
        isDestructive
        run={run}
      />
    </Action>
  );
}
