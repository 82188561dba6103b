/** Turns the options of `chronik acls` into ACLs to create, or into a filter. */
import { SUBJECT_PREFIX } from "@chronik/broker/internal";
import {
  ACL_CLUSTER_NAME,
  ACL_OPERATIONS_BY_RESOURCE,
  type Acl,
  type AclOperation,
  type AclResourceType,
  aclKey,
  hasLiteralWildcard,
  isAclHost,
  isMistypedPrincipal,
  namesNoTopic,
} from "@chronik/client";
import { UsageError } from "@chronik/common";
import { note } from "../note.ts";

export interface AclFlags {
  readonly principal: readonly string[];
  readonly allow?: true;
  readonly deny?: true;
  readonly host: readonly string[];
  readonly operation: readonly AclOperation[];
  readonly producer?: true;
  readonly consumer?: true;
  readonly topic: readonly string[];
  readonly group: readonly string[];
  readonly cluster?: true;
  readonly transactionalId: readonly string[];
  readonly delegationToken: readonly string[];
  readonly tokenOwner: readonly string[];
  readonly subject: readonly string[];
  readonly prefixed?: true;
}

type Resource = Pick<Acl, "resourceType" | "resourceName" | "patternType">;
type Role = Partial<Record<AclResourceType, readonly AclOperation[]>>;

/** The operations of `kafka-acls --producer` and `--consumer`. */
const PRODUCER: Role = { TOPIC: ["WRITE", "DESCRIBE", "CREATE"], TRANSACTIONAL_ID: ["WRITE", "DESCRIBE"] };
const CONSUMER: Role = { TOPIC: ["READ", "DESCRIBE"], GROUP: ["READ"] };
const WILDCARD = "*";
const SUBJECT_OPERATIONS: readonly AclOperation[] = ["READ", "WRITE", "DELETE", "DESCRIBE_CONFIGS", "ALTER_CONFIGS"];

/** @throws UsageError if the options are incomplete, or contain a common mistake that would leave the ACL without effect. */
export function aclsToCreate(flags: AclFlags): Acl[] {
  const resources = resourcesOf(flags);
  if (flags.principal.length === 0) throw new UsageError("specify whom the ACL is for with --principal");
  if (resources.length === 0) {
    throw new UsageError("specify a resource, such as --topic, --group, --transactional-id or --cluster");
  }
  if (!hasOperations(flags)) throw new UsageError("specify --operation, --producer or --consumer");
  if (flags.producer && flags.topic.length === 0) throw new UsageError("--producer requires --topic");
  if (flags.consumer && (flags.topic.length === 0 || flags.group.length === 0)) {
    throw new UsageError("--consumer requires --topic and --group");
  }
  if (flags.subject.length > 0 && (flags.producer || flags.consumer)) {
    throw new UsageError("--subject requires --operation and cannot be combined with --producer or --consumer");
  }
  for (const principal of flags.principal.filter(isMistypedPrincipal)) {
    const hasType = principal.startsWith("User:");
    const problem = hasType
      ? `"${principal}" matches only a user with exactly that name; '*' alone matches all users`
      : `"${principal}" matches no user, because the type must be spelled User:`;
    if (flags.deny && !hasType) throw new UsageError(problem);
    note(problem);
  }
  for (const host of flags.host) checkHost(host);
  for (const resource of resources) checkResource(resource, operationsOn(resource.resourceType, flags));
  const impossible = resources.find(namesNoTopic);
  if (impossible) {
    const advice = "a name has only letters, digits, ., _ and -; repeat --topic for several";
    throw new UsageError(`an ACL for topic "${impossible.resourceName}" would have no effect: ${advice}`);
  }
  const permission = flags.deny ? "DENY" : "ALLOW";
  const hosts = flags.host.length > 0 ? flags.host : [WILDCARD];
  const acls = flags.principal.flatMap((principal) =>
    resources.flatMap((resource) =>
      operationsOn(resource.resourceType, flags).flatMap((operation) =>
        hosts.map((host): Acl => ({ principal, permission, operation, ...resource, host })),
      ),
    ),
  );
  return [...new Map(acls.map((acl) => [aclKey(acl), acl])).values()];
}

/** Whether the options name at least a principal, a host or a resource. */
export function hasSubject(flags: AclFlags): boolean {
  return flags.principal.length > 0 || flags.host.length > 0 || resourcesOf(flags).length > 0;
}

/**
 * Returns a filter for the ACLs that match every given option.
 *
 * @param mode `applying` also matches the wildcards, the prefixes and the operation `ALL` that cover a given value.
 */
export function aclFilter(flags: AclFlags, mode: "exact" | "applying"): (acl: Acl) => boolean {
  const resources = resourcesOf(flags);
  const isApplying = mode === "applying";
  const fits = (wanted: readonly string[], value: string, wildcard: string) =>
    wanted.length === 0 || wanted.includes(value) || (isApplying && value === wildcard);
  const fitsResource = (acl: Acl, { resourceType, resourceName, patternType }: Resource) => {
    if (acl.resourceType !== resourceType || isAboutSubject(acl) !== isAboutSubject({ resourceType, resourceName }))
      return false;
    if (!isApplying || flags.prefixed) return acl.patternType === patternType && acl.resourceName === resourceName;
    if (acl.patternType === "PREFIXED") return resourceName.startsWith(acl.resourceName);
    return fits([resourceName], acl.resourceName, WILDCARD);
  };
  const fitsOperation = (acl: Acl) => {
    const wanted = operationsOn(acl.resourceType, flags);
    return !hasOperations(flags) || (wanted.length > 0 && fits(wanted, acl.operation, "ALL"));
  };
  return (acl) =>
    fits(flags.principal, acl.principal, `User:${WILDCARD}`) &&
    fits(flags.host, acl.host, WILDCARD) &&
    !(acl.permission === "ALLOW" ? flags.deny : flags.allow) &&
    fitsOperation(acl) &&
    (resources.length > 0
      ? resources.some((resource) => fitsResource(acl, resource))
      : !flags.prefixed || acl.patternType === "PREFIXED");
}

function resourcesOf(flags: AclFlags): Resource[] {
  const named = (resourceType: AclResourceType, names: readonly string[], isPrefix = flags.prefixed === true) =>
    names.map((resourceName): Resource => {
      return { resourceType, patternType: isPrefix ? "PREFIXED" : "LITERAL", resourceName };
    });
  return [
    ...named("TOPIC", flags.topic),
    ...named("GROUP", flags.group),
    ...named("CLUSTER", flags.cluster ? [ACL_CLUSTER_NAME] : [], false),
    ...named("TRANSACTIONAL_ID", flags.transactionalId),
    ...named("DELEGATION_TOKEN", flags.delegationToken),
    ...named("USER", flags.tokenOwner),
    ...flags.subject.flatMap((subject) =>
      subject === WILDCARD ? named("TOPIC", [SUBJECT_PREFIX], true) : named("TOPIC", [SUBJECT_PREFIX + subject]),
    ),
  ];
}

/** Kafka has no resource type for subjects, so their ACLs are topic ACLs with a name that no topic can have. */
function isAboutSubject({ resourceType, resourceName }: Pick<Resource, "resourceType" | "resourceName">): boolean {
  return resourceType === "TOPIC" && resourceName.startsWith(SUBJECT_PREFIX);
}

function hasOperations({ operation, producer, consumer }: AclFlags): boolean {
  return operation.length > 0 || producer === true || consumer === true;
}

function operationsOn(type: AclResourceType, { operation, producer, consumer }: AclFlags): AclOperation[] {
  return [...operation, ...((producer && PRODUCER[type]) || []), ...((consumer && CONSUMER[type]) || [])];
}

function checkHost(host: string): void {
  if (isAclHost(host)) return;
  throw new UsageError(`--host ${host} is not an IP address or a range such as 10.0.0.0/8; names are not resolved`);
}

function checkResource({ resourceType, resourceName, patternType }: Resource, operations: AclOperation[]): void {
  const isSubject = isAboutSubject({ resourceType, resourceName });
  const noun = isSubject ? "subject" : resourceType.toLowerCase().replace("_", " ");
  if (hasLiteralWildcard({ resourceName, patternType })) {
    const advice = "use '*' alone for all names, or --prefixed with a prefix that has no *";
    throw new UsageError(`the * in ${noun} ${resourceName} would not be a wildcard; ${advice}`);
  }
  const valid = isSubject ? SUBJECT_OPERATIONS : ACL_OPERATIONS_BY_RESOURCE[resourceType];
  const invalid = operations.find((each) => each !== "ALL" && !valid.includes(each));
  if (invalid === undefined && operations.length > 0) return;
  const problem = `${invalid === undefined ? "no given operation applies" : `${invalid} does not apply`} to a ${noun}`;
  throw new UsageError(`${problem}; its operations are ${valid.join(", ")} and ALL`);
}
