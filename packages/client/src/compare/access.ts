/** Compares ACLs, SCRAM users and client quotas. */
import { errorCodes } from "@chronik/kafka-protocol";
import type { Acl } from "../access/acl.ts";
import { listAcls } from "../access/acls.ts";
import { listQuotas, quotaEntityName } from "../access/quotas.ts";
import { listUsers } from "../access/users.ts";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { isUnsupported } from "../unsupported.ts";
import { type Both, mapBoth, type PartReport, readBoth, SIDES } from "./comparison.ts";

export async function compareAcls(clusters: Both<Cluster>, report: PartReport): Promise<void> {
  const acls = await readFeature(clusters, report, listAcls);
  report.compareValues(mapBoth(acls, (own) => new Map(own?.map((acl) => [describeAcl(acl), ""]))));
  // Even without ACLs the two behave differently: an authorizer denies what no ACL allows.
  const enforcing = SIDES.filter((side) => acls[side] !== null);
  if (enforcing.length === 1) report.addDifference("authorization", `enabled only in the ${enforcing[0]} cluster`);
}

export async function compareUsers(clusters: Both<Cluster>, report: PartReport): Promise<void> {
  const users = await readFeature(clusters, report, listUsers);
  const mechanisms = mapBoth(users, (own) => {
    return new Map(own?.map((each) => [`user ${each.user}`, each.credentials.map((c) => c.mechanism).join(" and ")]));
  });
  report.compareValues(mechanisms);
  if (report.compared > 0) report.addNote("passwords", "cannot be compared, because brokers do not reveal them");
}

export async function compareQuotas(clusters: Both<Cluster>, report: PartReport): Promise<void> {
  const quotas = await readFeature(clusters, report, (cluster) => listQuotas(cluster, {}));
  report.compareValues(
    mapBoth(
      quotas,
      (own) => new Map(own?.map((each) => [`${each.quota} of ${quotaEntityName(each)}`, `${each.value}`])),
    ),
  );
}

/** Returns null for a cluster that does not have the feature. */
async function readFeature<Item>(
  clusters: Both<Cluster>,
  report: PartReport,
  list: (cluster: Cluster) => Promise<Item[]>,
): Promise<Both<Item[] | null>> {
  const found = await readBoth(clusters, (cluster) =>
    withRetries(() => list(cluster)).catch((error: unknown) => {
      const isDisabled = error instanceof ClientError && error.kafkaCode === errorCodes.SECURITY_DISABLED;
      if (isDisabled || isUnsupported(error)) return null;
      throw error;
    }),
  );
  if (found.first === null && found.other === null) report.addNote(report.part, "not enabled in either cluster");
  return found;
}

/** Quotes the free text, so that two ACLs never have the same description. */
function describeAcl({ permission, principal, operation, patternType, resourceType, resourceName, host }: Acl): string {
  const resource = `${patternType} ${resourceType} ${JSON.stringify(resourceName)}`;
  return `${permission} ${JSON.stringify(principal)} to ${operation} ${resource} from ${host}`;
}
