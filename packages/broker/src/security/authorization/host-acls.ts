import type { PersistentMap } from "../../metadata/index.ts";
import { ANY_PRINCIPAL, PERMISSION, readAcl } from "./acls.ts";
import { ANY_HOST, type Host, hostAt, hostTest } from "./hosts.ts";

interface HostAcl {
  readonly isAllow: boolean;
  readonly matches: (host: Host) => boolean;
}

/** The host-specific ACLs by principal, for each version of the ACLs. */
const byVersion = new WeakMap<PersistentMap<string>, ReadonlyMap<string, readonly HostAcl[]>>();

/** Returns whether the client's address can affect what a principal may do. */
export function hasHostAcls(acls: PersistentMap<string>, principal: string): boolean {
  return hostAclsOf(acls, principal).length > 0;
}

/**
 * Returns whether a principal may have fewer permissions at this address than at another: an ACL denies something to
 * the address, or allows something only to others.
 *
 * @param address Null if it is unknown.
 */
export function isRestrictedAt(acls: PersistentMap<string>, principal: string, address: string | null): boolean {
  const host = address === null ? null : hostAt(address);
  return hostAclsOf(acls, principal).some(({ isAllow, matches }) => host === null || matches(host) !== isAllow);
}

function hostAclsOf(acls: PersistentMap<string>, principal: string): HostAcl[] {
  const byPrincipal = byVersion.getOrInsertComputed(acls, () => indexHostAcls(acls));
  return [principal, ANY_PRINCIPAL].flatMap((each) => byPrincipal.get(each) ?? []);
}

function indexHostAcls(acls: PersistentMap<string>): ReadonlyMap<string, readonly HostAcl[]> {
  const byPrincipal = new Map<string, HostAcl[]>();
  for (const { principal, host, permissionType } of Array.from(acls.values(), readAcl)) {
    if (host === ANY_HOST) continue;
    byPrincipal
      .getOrInsert(principal, [])
      .push({ isAllow: permissionType === PERMISSION.allow, matches: hostTest(host) });
  }
  return byPrincipal;
}
