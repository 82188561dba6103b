import { describeAcls, errorCodes } from "@chronik/kafka-protocol";
import type { Services } from "../../requests/index.ts";
import { describeInChunks, type Handler, handler } from "../../requests/index.ts";
import { filterProblem } from "../authorization/acl-problems.ts";
import { type Acl, type AclFilter, matches, readAcl } from "../authorization/acls.ts";
import { NO_AUTHORIZER } from "./no-authorizer.ts";

/**
 * DescribeAcls (key 29).
 *
 * Behavior: returns the matching entries from this node's metadata, grouped by resource. Returns SECURITY_DISABLED if
 * `authorizer.class.name` is not set.
 *
 * Version notes: no relevant differences.
 */
export function describeAclsHandler(services: Services): Handler<typeof describeAcls> {
  return handler(describeAcls, (request, _context, respond) => {
    if (services.config.options.acls === undefined) return respond({ ...NO_AUTHORIZER, resources: [] });
    const filter: AclFilter = {
      resourceType: request.resourceTypeFilter,
      patternType: request.patternTypeFilter,
      resourceName: request.resourceNameFilter,
      principal: request.principalFilter,
      host: request.hostFilter,
      operation: request.operation,
      permissionType: request.permissionType,
    };
    const errorMessage = filterProblem(filter);
    if (errorMessage !== null) return respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage, resources: [] });
    describeInChunks([...services.image().access.acls.keys()], services, readAcl, (acls) => {
      respond({ errorMessage: null, resources: byResource(acls.filter((acl) => matches(filter, acl))) });
    });
  });
}

function byResource(acls: readonly Acl[]) {
  const resources = new Map<string, Pick<Acl, "resourceType" | "resourceName" | "patternType"> & { acls: Acl[] }>();
  for (const acl of acls) {
    const { resourceType, resourceName, patternType } = acl;
    const key = `${resourceType} ${patternType} ${resourceName}`;
    const known = resources.get(key);
    if (known === undefined) resources.set(key, { resourceType, resourceName, patternType, acls: [acl] });
    else known.acls.push(acl);
  }
  return [...resources.values()];
}
