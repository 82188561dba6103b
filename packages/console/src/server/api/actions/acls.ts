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
  removeAcls,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import * as z from "zod/mini";
import type { AclList } from "../../../api.ts";
import { type ApiRequest, RequestError } from "../api-request.ts";
import { parseBody } from "../request-body.ts";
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
/** All topics, a topic name or its prefix, or a subject of the schema registry. */
const TOPIC_RESOURCE = /^(\*$|[\w.-]+$|Subject:)/;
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
export async function createAcls({ cluster, body }: ApiRequest): Promise<void> {
  const acls = aclsIn(body);
  for (const acl of acls) if (acl.permission === "DENY") checkEffective(acl);
  await addAcls(cluster, acls);
}

/** `DELETE acls` */
export async function deleteAcls({ cluster, body }: ApiRequest): Promise<void> {
  await removeAcls(cluster, aclsIn(body));
}

/** A DENY that matches nothing would leave open what it seems to close. */
function checkEffective(acl: Acl): void {
  if (isMistypedPrincipal(acl.principal)) {
    throw new RequestError(
      400,
      "the principal would be compared exactly; write it as User:alice, or User:* for all users",
    );
  }
  if (!isAclHost(acl.host)) {
    throw new RequestError(
      400,
      "the host must be *, an IP address or a range such as 10.0.0.0/8; names are not resolved",
    );
  }
  if (hasLiteralWildcard(acl)) {
    throw new RequestError(
      400,
      "the * in the name would not be a wildcard; use * alone for all names, or a prefix without *",
    );
  }
  if (acl.resourceType === "TOPIC" && !TOPIC_RESOURCE.test(acl.resourceName)) {
    throw new RequestError(400, "no topic can have this name; name one topic, with letters, digits, ., _ and - only");
  }
}

function aclsIn(body: Uint8Array): readonly Acl[] {
  return parseBody(body, ACLS, '{"acls": […]}, with entries as GET /api/acls returns them').acls;
}

function nameIn<Name extends string>(codes: Readonly<Record<Name, number>>): z.ZodMiniType<Name> {
  return z.literal(Object.keys(codes) as Name[]);
}
