import { createAcls, deleteAcls, describeAcls } from "@chronik/kafka-protocol";
import type { Cluster, Destination } from "../cluster.ts";
import { awaitPropagation } from "../propagation.ts";
import { ACL_OPERATIONS, ACL_PATTERN_TYPES, ACL_PERMISSIONS, ACL_RESOURCE_TYPES, type Acl, aclKey } from "./acl.ts";

const ANY = 1;
const EVERY_ACL = {
  resourceTypeFilter: ANY,
  resourceNameFilter: null,
  patternTypeFilter: ANY,
  principalFilter: null,
  hostFilter: null,
  operation: ANY,
  permissionType: ANY,
};

/** Lists all ACLs, sorted by principal and resource. */
export async function listAcls(cluster: Cluster, from: Destination = "any"): Promise<Acl[]> {
  const response = await cluster.request(from, describeAcls, EVERY_ACL);
  cluster.checkResponse(describeAcls, "ACLs", response);
  const acls = response.resources.flatMap(({ resourceType, resourceName, patternType, acls: entries }) =>
    entries.map(({ principal, host, operation, permissionType }) => ({
      principal,
      permission: nameOf(ACL_PERMISSIONS, permissionType),
      operation: nameOf(ACL_OPERATIONS, operation),
      resourceType: nameOf(ACL_RESOURCE_TYPES, resourceType),
      patternType: nameOf(ACL_PATTERN_TYPES, patternType),
      resourceName,
      host,
    })),
  );
  return acls.sort((a, b) => (aclKey(a) < aclKey(b) ? -1 : 1));
}

/** Creates ACLs. One that already exists is not an error. If the broker rejects one, it still creates the others. */
export async function addAcls(cluster: Cluster, acls: readonly Acl[]): Promise<void> {
  const creations = acls.map((acl) => ({
    ...acl,
    resourceType: ACL_RESOURCE_TYPES[acl.resourceType],
    resourcePatternType: ACL_PATTERN_TYPES[acl.patternType],
    operation: ACL_OPERATIONS[acl.operation],
    permissionType: ACL_PERMISSIONS[acl.permission],
  }));
  const { results } = await cluster.request("any", createAcls, { creations });
  for (const result of results) cluster.checkResponse(createAcls, "ACLs", result);
  await awaitAcls(cluster, acls, true);
}

/** Deletes exactly the given ACLs. One that does not exist is not an error. */
export async function removeAcls(cluster: Cluster, acls: readonly Acl[]): Promise<void> {
  const filters = acls.map((acl) => ({
    resourceTypeFilter: ACL_RESOURCE_TYPES[acl.resourceType],
    resourceNameFilter: acl.resourceName,
    patternTypeFilter: ACL_PATTERN_TYPES[acl.patternType],
    principalFilter: acl.principal,
    hostFilter: acl.host,
    operation: ACL_OPERATIONS[acl.operation],
    permissionType: ACL_PERMISSIONS[acl.permission],
  }));
  const { filterResults } = await cluster.request("any", deleteAcls, { filters });
  for (const result of filterResults.flatMap((each) => [each, ...each.matchingAcls])) {
    cluster.checkResponse(deleteAcls, "ACLs", result);
  }
  await awaitAcls(cluster, acls, false);
}

function awaitAcls(cluster: Cluster, acls: readonly Acl[], exist: boolean): Promise<void> {
  return awaitPropagation(cluster, async (broker) => {
    const known = new Set((await listAcls(cluster, broker)).map(aclKey));
    return acls.every((acl) => known.has(aclKey(acl)) === exist);
  });
}

/** A code that a later version of Kafka adds is shown as its number. */
function nameOf<Name extends string>(codes: Readonly<Record<Name, number>>, code: number): Name {
  return (Object.keys(codes).find((name) => codes[name as Name] === code) ?? String(code)) as Name;
}
