/** ACLs in Kafka's terms, and their numeric codes in the protocol. */
import { isIP } from "node:net";

export const ACL_RESOURCE_TYPES = {
  TOPIC: 2,
  GROUP: 3,
  CLUSTER: 4,
  TRANSACTIONAL_ID: 5,
  DELEGATION_TOKEN: 6,
  USER: 7,
} as const;

export const ACL_PATTERN_TYPES = { LITERAL: 3, PREFIXED: 4 } as const;

export const ACL_OPERATIONS = {
  ALL: 2,
  READ: 3,
  WRITE: 4,
  CREATE: 5,
  DELETE: 6,
  ALTER: 7,
  DESCRIBE: 8,
  CLUSTER_ACTION: 9,
  DESCRIBE_CONFIGS: 10,
  ALTER_CONFIGS: 11,
  IDEMPOTENT_WRITE: 12,
  CREATE_TOKENS: 13,
  DESCRIBE_TOKENS: 14,
  TWO_PHASE_COMMIT: 15,
} as const;

export const ACL_PERMISSIONS = { DENY: 2, ALLOW: 3 } as const;

/** The name of the only resource of the type `CLUSTER`. */
export const ACL_CLUSTER_NAME = "kafka-cluster";

export type AclResourceType = keyof typeof ACL_RESOURCE_TYPES;
export type AclOperation = keyof typeof ACL_OPERATIONS;

/** An access control entry. */
export interface Acl {
  /** Such as `User:alice`. `User:*` matches all users. */
  readonly principal: string;
  readonly permission: keyof typeof ACL_PERMISSIONS;
  readonly operation: AclOperation;
  readonly resourceType: AclResourceType;
  readonly patternType: keyof typeof ACL_PATTERN_TYPES;
  /** The literal name `*` matches all resources of the type. */
  readonly resourceName: string;
  /** A client address, or `*`. */
  readonly host: string;
}

/** The operations that a broker checks on each type of resource. An ACL for any other, except `ALL`, has no effect. */
export const ACL_OPERATIONS_BY_RESOURCE: Readonly<Record<AclResourceType, readonly AclOperation[]>> = {
  TOPIC: ["READ", "WRITE", "CREATE", "DELETE", "ALTER", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"],
  GROUP: ["READ", "DELETE", "DESCRIBE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"],
  CLUSTER: ["CREATE", "ALTER", "DESCRIBE", "CLUSTER_ACTION", "DESCRIBE_CONFIGS", "ALTER_CONFIGS", "IDEMPOTENT_WRITE"],
  TRANSACTIONAL_ID: ["WRITE", "DESCRIBE", "TWO_PHASE_COMMIT"],
  DELEGATION_TOKEN: ["DESCRIBE"],
  USER: ["CREATE_TOKENS", "DESCRIBE_TOKENS"],
};

/** Returns false only if the client is known to lack the permission. */
export type May = (operation: AclOperation) => boolean;

/**
 * Decodes the authorized operations of a response.
 *
 * @param bits Negative if the broker has not reported them, as for a topic that does not exist.
 */
export function operationsIn(bits: number): May {
  return (operation) => bits < 0 || (bits & (1 << ACL_OPERATIONS[operation])) !== 0;
}

/** Returns a string that identifies an ACL, and sorts by principal and then by resource. */
export function aclKey(acl: Acl): string {
  const { principal, resourceType, resourceName, patternType, permission, operation, host } = acl;
  return [principal, resourceType, resourceName, patternType, permission, operation, host].join("\0");
}

/** Brokers compare the host with the client's address, so they would store a host name that never matches. */
export function isAclHost(host: string): boolean {
  return host === "*" || isIP(host.replace(/\/\d+$/, "")) !== 0;
}

/** Whether the name ends in a `*` that matches only itself. */
export function hasLiteralWildcard({ resourceName, patternType }: Pick<Acl, "resourceName" | "patternType">): boolean {
  return resourceName.endsWith("*") && (resourceName !== "*" || patternType === "PREFIXED");
}

/** Whether the principal is almost certainly mistyped. Brokers compare it exactly; the only pattern is `User:*`. */
export function isMistypedPrincipal(principal: string): boolean {
  if (!principal.startsWith("User:")) return /^\s*(users?|usr)\s*:/i.test(principal);
  return principal !== "User:*" && /^User:\s|[\s*]$/.test(principal);
}

/** Whether the ACL is about a topic name or prefix that no topic, and no subject of the schema registry, can have. */
export function namesNoTopic({ resourceType, resourceName }: Pick<Acl, "resourceType" | "resourceName">): boolean {
  return resourceType === "TOPIC" && !/^(\*$|[\w.-]+$|Subject:)/.test(resourceName);
}
