import type { ResourceOperation, ResourceType } from "../../ports.ts";

/** An access control entry, with Kafka's numeric codes. */
export interface Acl {
  readonly resourceType: number;
  readonly patternType: number;
  readonly resourceName: string;
  /** `User:*` matches all users. */
  readonly principal: string;
  /** An address, a range as in `10.0.0.0/8`, or `*`. */
  readonly host: string;
  readonly operation: number;
  readonly permissionType: number;
}

/** Null and ANY match every value. */
export type AclFilter = { readonly [Name in keyof Acl]: Acl[Name] extends string ? string | null : number };

const ANY = 1;

/** Kafka's name for the only resource of its type. */
export const CLUSTER = "kafka-cluster";
export const ALL_OPERATIONS = 2;
/** The literal name that matches every resource of a type. */
export const ANY_RESOURCE = "*";
/** Marks the topic ACLs that are about subjects of the schema registry. No topic name contains a colon. */
export const SUBJECT_PREFIX = "Subject:";
export const ANY_PRINCIPAL = "User:*";

export const PERMISSION = { deny: 2, allow: 3 } as const;
/** `match` is for filters only: it selects all entries that apply to a resource name. */
export const PATTERN = { match: 2, literal: 3, prefixed: 4 } as const;

export const RESOURCE_TYPE = {
  topic: 2,
  group: 3,
  cluster: 4,
  transactionalId: 5,
  delegationToken: 6,
  user: 7,
} as const satisfies Record<ResourceType, number>;

export const OPERATION = {
  read: 3,
  write: 4,
  create: 5,
  delete: 6,
  alter: 7,
  describe: 8,
  clusterAction: 9,
  describeConfigs: 10,
  alterConfigs: 11,
  idempotentWrite: 12,
  createTokens: 13,
  describeTokens: 14,
  twoPhaseCommit: 15,
} as const satisfies Record<ResourceOperation, number>;

/** Serializes an entry. The result is both key and value in the metadata, which prevents duplicates. */
export function writeAcl(acl: Acl): string {
  const { resourceType, patternType, resourceName, principal, host, operation, permissionType } = acl;
  return JSON.stringify([resourceType, patternType, resourceName, principal, host, operation, permissionType]);
}

export function readAcl(stored: string): Acl {
  const [resourceType, patternType, resourceName, principal, host, operation, permissionType] = JSON.parse(stored);
  return { resourceType, patternType, resourceName, principal, host, operation, permissionType };
}

export function matches(filter: AclFilter, acl: Acl): boolean {
  return (
    fits(filter.resourceType, acl.resourceType) &&
    fits(filter.operation, acl.operation) &&
    fits(filter.permissionType, acl.permissionType) &&
    (filter.principal ?? acl.principal) === acl.principal &&
    (filter.host ?? acl.host) === acl.host &&
    matchesPattern(filter, acl)
  );
}

function fits(wanted: number, is: number): boolean {
  return wanted === ANY || wanted === is;
}

function matchesPattern({ patternType, resourceName }: AclFilter, acl: Acl): boolean {
  if (patternType !== PATTERN.match) {
    return fits(patternType, acl.patternType) && (resourceName ?? acl.resourceName) === acl.resourceName;
  }
  if (resourceName === null) return true;
  if (acl.patternType === PATTERN.prefixed) return resourceName.startsWith(acl.resourceName);
  return acl.resourceName === resourceName || acl.resourceName === ANY_RESOURCE;
}

/** Formats an entry in the terms of Kafka's tools: `ALLOW User:alice READ on TOPIC orders from *`. */
export function describeAcl({ permissionType, principal, operation, host, ...resource }: Acl): string {
  const pattern = resource.patternType === PATTERN.prefixed ? "PREFIXED " : "";
  const what = `${wordOf(RESOURCE_TYPE, resource.resourceType)} ${pattern}${resource.resourceName}`;
  const verb = operation === ALL_OPERATIONS ? "ALL" : wordOf(OPERATION, operation);
  return `${wordOf(PERMISSION, permissionType)} ${principal} ${verb} on ${what} from ${host}`;
}

/** Converts a name to Kafka's spelling, such as `TRANSACTIONAL_ID`. */
export function kafkaWord(name: string): string {
  return name.replace(/[A-Z]/g, "_$&").toUpperCase();
}

function wordOf(numbers: Readonly<Record<string, number>>, number: number): string {
  const name = Object.keys(numbers).find((each) => numbers[each] === number);
  return name === undefined ? String(number) : kafkaWord(name);
}
