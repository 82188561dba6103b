import type { AclEntry } from "../../api.ts";

/** Converts `DESCRIBE_CONFIGS` to `DescribeConfigs`, the spelling of Kafka's documentation. */
export function aclWord(name: string): string {
  return name.toLowerCase().replace(/(?:^|_)(.)/g, (_, letter: string) => letter.toUpperCase());
}

export function describeResource({ resourceType, patternType, resourceName }: AclEntry): string {
  if (resourceType === "CLUSTER") return "the cluster";
  const type = resourceType.toLowerCase().replaceAll("_", " ");
  if (patternType === "PREFIXED") return `${type}s that start with ${resourceName}`;
  return resourceName === "*" ? `all ${type}s` : `${type} ${resourceName}`;
}

/** Returns a phrase such as "allows User:ada the Read operation on topic orders". */
export function describeAcl(acl: AclEntry): string {
  const { permission, principal, operation, host } = acl;
  const who = principal === "User:*" ? "all users" : principal;
  const what = operation === "ALL" ? "all operations" : `the ${aclWord(operation)} operation`;
  const from = host === "*" ? "" : ` from ${host}`;
  return `${permission === "DENY" ? "denies" : "allows"} ${who} ${what} on ${describeResource(acl)}${from}`;
}
