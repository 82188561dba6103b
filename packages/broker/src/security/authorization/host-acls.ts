import type { PersistentMap } from "../../metadata/index.ts";
import { ANY_PRINCIPAL, readAcl } from "./acls.ts";
import { ANY_HOST } from "./hosts.ts";

/** The principals that have a host-specific ACL, for each version of the ACLs. */
const principalsByVersion = new WeakMap<PersistentMap<string>, ReadonlySet<string>>();

/** Returns whether the client's address can affect what a principal may do. */
export function hasHostAcls(acls: PersistentMap<string>, principal: string): boolean {
  let principals = principalsByVersion.get(acls);
  if (principals === undefined) {
    const specific = Array.from(acls.values(), readAcl).filter(({ host }) => host !== ANY_HOST);
    principals = new Set(specific.map((acl) => acl.principal));
    principalsByVersion.set(acls, principals);
  }
  return principals.has(principal) || principals.has(ANY_PRINCIPAL);
}
