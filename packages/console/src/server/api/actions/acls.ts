import { aclProblem } from "@chronik/broker/internal";
import {
  ACL_OPERATIONS,
  ACL_OPERATIONS_BY_RESOURCE,
  ACL_PATTERN_TYPES,
  ACL_PERMISSIONS,
  ACL_RESOURCE_TYPES,
  type Acl,
  addAcls,
  ClientError,
  hasLiteralWildcard,
  isAclHost,
  isMistypedPrincipal,
  listAcls,
  namesNoTopic,
  removeAcls,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import * as z from "zod/mini";
import type { AclList } from "../../../api.ts";
import { type ApiRequest, booleanIn, RequestError } from "../api-request.ts";
import { LONG_LIST, parseBody } from "../request-body.ts";
import { NAME } from "./fields.ts";

const ACL = z.strictObject({
  principal: NAME,
  permission: nameIn(ACL_PERMISSIONS),
  operation: nameIn(ACL_OPERATIONS),
  resourceType: nameIn(ACL_RESOURCE_TYPES),
  patternType: nameIn(ACL_PATTERN_TYPES),
  resourceName: NAME,
  host: NAME,
});
const ACLS = z.strictObject({ acls: z.array(ACL).check(z.minLength(1)) });

/** `GET acls` */
export async function readAcls({ cluster }: ApiRequest): Promise<AclList> {
  const acls = await listAcls(cluster).catch((error) => {
    if (error instanceof ClientError && error.kafkaCode === errorCodes.SECURITY_DISABLED) return null;
    throw error;
  });
  return { acls, operations: ACL_OPERATIONS_BY_RESOURCE };
}

/** `POST acls` */
export async function createAcls({ cluster, body, query }: ApiRequest): Promise<void> {
  const acls = aclsIn(body);
  for (const acl of acls) {
    const mistake = mistakeIn(acl, booleanIn(query, "strict") ?? false);
    if (mistake !== null) throw new RequestError(400, mistake);
  }
  // The broker would create the other entries, such as an ALLOW without its exceptions.
  const problem = acls.map(problemIn).find((found) => found !== null);
  if (problem !== undefined) throw new RequestError(400, problem);
  await addAcls(cluster, acls);
}

/** `DELETE acls` */
export async function deleteAcls({ cluster, body }: ApiRequest): Promise<void> {
  await removeAcls(cluster, aclsIn(body));
}

/**
 * Returns why an ACL would not allow or deny what it seems to, or null.
 *
 * @param isStrict Whether to include names that are legal, but almost certainly mistyped.
 */
function mistakeIn(acl: Acl, isStrict: boolean): string | null {
  if (!isAclHost(acl.host))
    return "the host must be *, an IP address or a range such as 10.0.0.0/8; names are not resolved";
  const isImpossible = namesNoTopic(acl);
  if ((isStrict || isImpossible) && hasLiteralWildcard(acl)) {
    return "the * in the name would not be a wildcard; use * alone for all names, or a prefix without *";
  }
  if (isImpossible) return "no topic can have this name; name one topic, with letters, digits, ., _ and - only";
  if (!isStrict || !isMistypedPrincipal(acl.principal)) return null;
  return "the principal would be compared exactly; write it as User:alice, or User:* for all users";
}

function problemIn(acl: Acl): string | null {
  return aclProblem({
    ...acl,
    resourceType: ACL_RESOURCE_TYPES[acl.resourceType],
    patternType: ACL_PATTERN_TYPES[acl.patternType],
    operation: ACL_OPERATIONS[acl.operation],
    permissionType: ACL_PERMISSIONS[acl.permission],
  });
}

function aclsIn(body: Uint8Array): readonly Acl[] {
  return parseBody(body, ACLS, '{"acls": […]}, with entries as GET /api/acls returns them', LONG_LIST).acls;
}

function nameIn<Name extends string>(codes: Readonly<Record<Name, number>>): z.ZodMiniType<Name> {
  return z.literal(Object.keys(codes) as Name[]);
}
