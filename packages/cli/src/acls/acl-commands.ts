import { type Acl, aclKey, addAcls, ClientError, listAcls, removeAcls } from "@chronik/client";
import { counted, UsageError } from "@chronik/common";
import type { ConfirmFlags } from "../confirm.ts";
import { DRY_RUN, previewAndApply } from "../destructive-change.ts";
import type { Output } from "../output.ts";
import { type Columns, printTable } from "../table.ts";
import { type CommandFlags, withAdminCluster } from "../with-cluster.ts";
import { type AclFlags, aclFilter, aclsToCreate, hasSubject } from "./acl-flags.ts";

type Flags = AclFlags & CommandFlags & ConfirmFlags;

const COLUMNS: Columns<Acl> = {
  PRINCIPAL: ({ principal }) => principal,
  PERMISSION: ({ permission }) => permission,
  OPERATION: ({ operation }) => operation,
  RESOURCE: ({ resourceType }) => resourceType,
  NAME: ({ resourceName }) => resourceName,
  PATTERN: ({ patternType }) => patternType,
  HOST: ({ host }) => host,
};

/** `chronik acls list`. */
export function listAclsCommand(flags: Flags, output: Output): Promise<number> {
  return withAdminCluster(flags, async (cluster) => {
    printTable(output, flags, (await listAcls(cluster)).filter(aclFilter(flags, "applying")), COLUMNS);
    return 0;
  });
}

/** `chronik acls create`. */
export async function createAclsCommand(flags: Flags, output: Output): Promise<number> {
  const acls = aclsToCreate(flags);
  return withAdminCluster(flags, async (cluster) => {
    const existing = new Set((await listAcls(cluster)).map(aclKey));
    if (!flags.dryRun) await addAcls(cluster, acls);
    const added = flags.dryRun ? "wouldCreate" : "created";
    const results = acls.map((acl) => ({ ...acl, result: existing.has(aclKey(acl)) ? "exists" : added }));
    printTable(output, flags, results, { ...COLUMNS, RESULT: ({ result }) => result.replace("wouldCreate", "new") });
    if (flags.dryRun && !flags.json) output.line(DRY_RUN);
    return 0;
  });
}

/** `chronik acls delete`. Deletes the ACLs that it has shown, not those that match the filter by then. */
export async function deleteAclsCommand(flags: Flags, output: Output): Promise<number> {
  if (!hasSubject(flags)) {
    throw new UsageError("specify which ACLs to delete with --principal, --host or a resource such as --topic");
  }
  return withAdminCluster(flags, async (cluster) => {
    const items = (await listAcls(cluster)).filter(aclFilter(flags, "exact"));
    // Succeeding here would make a mistyped revocation look complete.
    if (items.length === 0) {
      const hint = "a prefix needs --prefixed, and a wildcard '*'; see chronik acls list";
      throw new ClientError("REFUSED", `no ACL matches these options exactly (${hint})`);
    }
    const what = counted(items.length, "ACL");
    const apply = () => removeAcls(cluster, items);
    return previewAndApply({ verb: "Delete", what, items, columns: COLUMNS, apply }, flags, output);
  });
}
