/** Plans the copy of ACLs and quotas. What the source no longer has is removed, and this cluster's own entries stay. */
import { describeAcls, describeClientQuotas, errorCodes } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import { validateAlteration } from "../../controller/index.ts";
import { type AccessChange, type MetadataImage, mirroredKeys, requireCredentials } from "../../metadata/index.ts";
import {
  type Acl,
  ANY_PRINCIPAL,
  ANY_RESOURCE,
  aclProblem,
  describeAcl,
  hasAuthorizer,
  PERMISSION,
  readAcl,
  writeAcl,
} from "../../security/index.ts";
import { errorName } from "../error.ts";
import { appliesToAny } from "./acl-scope.ts";
import type { ControlContext } from "./context.ts";

/** A little less than the limit of a metadata command. */
const CHANGES_BYTES_MAX = 1_000_000;
const ANY = 1;
const ALL_ACLS = {
  resourceTypeFilter: ANY,
  resourceNameFilter: null,
  patternTypeFilter: ANY,
  principalFilter: null,
  hostFilter: null,
  operation: ANY,
  permissionType: ANY,
};

export interface AccessPlan {
  /** The number of entries at the source. */
  readonly count: number;
  /** Empty if there is a problem. */
  readonly changes: readonly AccessChange[];
  readonly problem: string | null;
  readonly notes: readonly string[];
}

export const NO_ACCESS_PLAN: AccessPlan = { count: 0, changes: [], problem: null, notes: [] };

/** A grant without the denial that limits it would let someone in, so the ACLs are copied together or not at all. */
export function* planAcls(
  { client, services }: ControlContext,
  topics: Readonly<Record<"copied" | "promoted", readonly string[]>>,
): Task<AccessPlan> {
  const fail = (problem: string) => ({
    ...NO_ACCESS_PLAN,
    problem: `${problem}, or pass --skip acls to let only this cluster's own rules protect the copy`,
  });
  const { errorCode, resources } = yield* client.request(null, describeAcls, ALL_ACLS);
  if (errorCode === errorCodes.SECURITY_DISABLED) {
    if (!client.isAuthenticated || requireCredentials(services.image())) return NO_ACCESS_PLAN;
    return fail("the source needs credentials, but any client of this cluster could read the copy; require them here");
  }
  if (errorCode !== errorCodes.NONE) {
    return fail(`cannot read the source's ACLs (${errorName(errorCode)}); grant Describe on its cluster`);
  }
  if (!hasAuthorizer(services)) {
    return fail(
      "the source enforces ACLs, but every client of this cluster could read the copy; set authorizer.class.name here",
    );
  }
  const acls = resources.flatMap(({ acls: entries, ...resource }) => entries.map((acl) => ({ ...resource, ...acl })));
  for (const acl of acls) {
    const problem = aclProblem(acl);
    if (problem !== null)
      return fail(`no ACL is copied because of ${describeAcl(acl)}: ${problem}; remove it at the source`);
  }
  const image = services.image();
  const wanted = new Map(acls.map((acl) => [writeAcl(acl), ""]));
  const copied = new Set(mirroredKeys(image, "acls"));
  const own = [...image.access.acls.keys()].filter((key) => !wanted.has(key) && !copied.has(key));
  const notes = ["super.users, allow.everyone.if.no.acl.found and other settings of brokers are not copied"];
  if (own.length > 0)
    notes.push(`the ACLs that only this cluster has (${own.length}) stay, and apply to the copied topics too`);
  if (services.config.options.acls?.allowsEveryoneWithoutAcl) {
    const all = [...acls, ...own.map(readAcl)];
    if (topics.copied.some((topic) => !all.some(appliesToAny([topic])))) {
      const cause = "some topics have no ACL, and with allow.everyone.if.no.acl.found=true anyone could read them here";
      return fail(`${cause}; remove that setting, or add an ACL for all topics here`);
    }
  }
  // An operator may close a promoted topic at the source, which must not close it here.
  const [isOfPromoted, isOfCopied] = [appliesToAny(topics.promoted), appliesToAny(topics.copied)];
  const isFollowed = (acl: Acl) => !isOfPromoted(acl) || isOfCopied(acl) || acl.resourceName === ANY_RESOURCE;
  // A grant that is followed must not reach a promoted topic without the denial that limits it.
  const granted = acls.filter((acl) => acl.permissionType === PERMISSION.allow && isOfPromoted(acl) && isFollowed(acl));
  const limitsGrant = ({ permissionType, principal }: Acl) =>
    permissionType === PERMISSION.deny &&
    granted.some((grant) => grant.principal === principal || [grant.principal, principal].includes(ANY_PRINCIPAL));
  const changes = changesTo(image, "acls", wanted).filter(({ key }) =>
    [isFollowed, limitsGrant].some((test) => test(readAcl(key))),
  );
  if (changes.reduce((sum, { key }) => sum + new TextEncoder().encode(key).length + 10, 0) > CHANGES_BYTES_MAX) {
    return fail(`${changes.length} ACLs are more than one change can hold; replace some with prefixed ones`);
  }
  return { count: wanted.size, changes, problem: null, notes };
}

export function* planQuotas({ client, services }: ControlContext): Task<AccessPlan> {
  const { errorCode, entries } = yield* client.request(null, describeClientQuotas, { components: [], strict: false });
  if (errorCode !== errorCodes.NONE) {
    const remedy = "grant DescribeConfigs on its cluster, or pass --skip quotas";
    return { ...NO_ACCESS_PLAN, problem: `cannot read the source's quotas (${errorName(errorCode)}); ${remedy}` };
  }
  const wanted = new Map<string, string>();
  const notes = new Set<string>();
  for (const { entity, values } of entries ?? []) {
    for (const { key, value } of values) {
      const checked = validateAlteration({ entity, ops: [{ key, value, remove: false }] });
      if ("error" in checked) notes.add(`a quota ${key} is not copied: ${checked.message}`);
      else for (const [stored, text] of checked.values) wanted.set(stored, text!);
    }
  }
  const changes = changesTo(services.image(), "clientQuotas", wanted);
  return { count: wanted.size, changes, problem: null, notes: [...notes] };
}

/** @param wanted Values as in `MirrorAccess`. */
function changesTo(image: MetadataImage, kind: AccessChange["kind"], wanted: Map<string, string>): AccessChange[] {
  const copied = new Set(mirroredKeys(image, kind));
  const added = [...wanted].filter(
    ([key, value]) => !copied.has(key) || image.access[kind].get(key) !== (value || key),
  );
  const removed = [...copied].filter((key) => !wanted.has(key));
  return [
    ...added.map(([key, value]) => ({ kind, key, value })),
    ...removed.map((key) => ({ kind, key, value: null })),
  ];
}
