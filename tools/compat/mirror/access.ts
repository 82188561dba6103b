/** The users of the source, and their rights. */
import {
  ACL_CLUSTER_NAME,
  type Acl,
  addAcls,
  type Cluster,
  changeQuotas,
  upsertUser,
} from "../../../packages/client/src/index.ts";
import { MECHANISM, type User } from "./site.ts";

export const MIRROR: User = { name: "mirror", password: "mirror-secret" };
export const APPLICATION: User = { name: "application", password: "application-secret" };
/** May read all topics except those that start with `private-`. */
export const INTERN: User = { name: "intern", password: "intern-secret" };
export const USERS = [MIRROR, APPLICATION, INTERN];

function allow({ name }: User, resourceType: Acl["resourceType"], ...operations: Acl["operation"][]): Acl[] {
  const resourceName = resourceType === "CLUSTER" ? ACL_CLUSTER_NAME : "*";
  const common = { principal: `User:${name}`, permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  return operations.map((operation) => ({ ...common, resourceType, resourceName, operation }));
}

export async function addUsers(cluster: Cluster, users: readonly User[]): Promise<void> {
  for (const { name, password } of users) await upsertUser(cluster, name, { password, mechanisms: [MECHANISM] });
}

export async function addAclsAndQuota(cluster: Cluster): Promise<void> {
  const [internReads] = allow(INTERN, "TOPIC", "READ");
  await addAcls(cluster, [
    ...allow(MIRROR, "TOPIC", "READ", "DESCRIBE", "DESCRIBE_CONFIGS"),
    ...allow(MIRROR, "GROUP", "DESCRIBE"),
    ...allow(MIRROR, "CLUSTER", "DESCRIBE", "DESCRIBE_CONFIGS"),
    ...(["TOPIC", "GROUP", "TRANSACTIONAL_ID"] as const).flatMap((type) => allow(APPLICATION, type, "ALL")),
    internReads!,
    { ...internReads!, permission: "DENY", patternType: "PREFIXED", resourceName: "private-" },
  ]);
  await changeQuotas(cluster, { user: APPLICATION.name }, [{ quota: "producer_byte_rate", value: 20_000_000 }]);
}
