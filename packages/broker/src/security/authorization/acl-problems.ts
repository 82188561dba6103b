import { type Acl, type AclFilter, CLUSTER, OPERATION, PATTERN, PERMISSION, RESOURCE_TYPE } from "./acls.ts";
import { ANY_HOST, rangeBits } from "./hosts.ts";

/** The lowest concrete values. Lower ones are UNKNOWN and the filter values ANY and MATCH. */
const FIRST = { resourceType: 2, patternType: 3, operation: 2, permissionType: 2 } as const;
const LAST = {
  resourceType: Math.max(...Object.values(RESOURCE_TYPE)),
  patternType: PATTERN.prefixed,
  operation: Math.max(...Object.values(OPERATION)),
  permissionType: PERMISSION.allow,
} as const;

const NAMES = {
  resourceType: "resource type",
  patternType: "pattern type",
  operation: "operation",
  permissionType: "permission type",
} as const;

/** Returns why Kafka would reject this entry, or null. */
export function aclProblem(acl: Acl): string | null {
  const { resourceType, resourceName, principal, host } = acl;
  if (resourceType === RESOURCE_TYPE.cluster && resourceName !== CLUSTER) {
    return `the name of the cluster resource must be ${CLUSTER}`;
  }
  if (resourceName === "") return "the resource has no name; use * to match all";
  const unknown = unknownNumber(acl, FIRST);
  if (unknown !== null) return unknown;
  if (!principal.includes(":")) return `invalid principal "${principal}"; write User:name`;
  return hostProblem(host);
}

/** Returns why Kafka would reject this filter, or null. */
export function filterProblem(filter: AclFilter): string | null {
  return unknownNumber(filter, { resourceType: 1, patternType: 1, operation: 1, permissionType: 1 });
}

function unknownNumber(
  numbers: Readonly<Record<keyof typeof NAMES, number>>,
  first: Readonly<Record<keyof typeof NAMES, number>>,
): string | null {
  const wrong = (Object.keys(NAMES) as (keyof typeof NAMES)[]).find((name) => {
    return numbers[name] < first[name] || numbers[name] > LAST[name];
  });
  return wrong === undefined ? null : `invalid ${NAMES[wrong]} ${numbers[wrong]}`;
}

function hostProblem(host: string): string | null {
  if (host === "") return `the host is empty; use ${ANY_HOST} to match all`;
  if (!host.includes("/") || rangeBits(host) !== undefined) return null;
  return `${host} is not an address range such as 10.0.0.0/8 or fd00::/8`;
}
