import { deleteAcls, errorCodes, type RequestOf } from "@chronik/kafka-protocol";
import { checkMirroredEntry, topicNamed } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler } from "../../requests/index.ts";
import { filterProblem } from "../authorization/acl-problems.ts";
import { type Acl, type AclFilter, matches, RESOURCE_TYPE, readAcl } from "../authorization/acls.ts";
import { alterAcls } from "./alter-acls.ts";
import { NO_AUTHORIZER } from "./no-authorizer.ts";

/**
 * DeleteAcls (key 31).
 *
 * Behavior: deletes and returns the entries that match each filter. An invalid filter gets INVALID_REQUEST. Returns
 * SECURITY_DISABLED if `authorizer.class.name` is not set.
 *
 * Version notes: no relevant differences.
 */
export function deleteAclsHandler(services: Services): Handler<typeof deleteAcls> {
  return handler(deleteAcls, ({ filters }, _context, respond) => {
    const reject = (errorCode: number, errorMessage: string | null) =>
      respond({ filterResults: filters.map(() => ({ errorCode, errorMessage, matchingAcls: [] })) });
    if (services.config.options.acls === undefined) return reject(NO_AUTHORIZER.errorCode, NO_AUTHORIZER.errorMessage);
    const wanted = filters.map(filterOf);
    // An empty change acts as a read barrier, so that the filters see every ACL acknowledged before this request.
    alterAcls(services, { stored: [], adds: false }, ({ error, message }) => {
      if (error !== errorCodes.NONE) return reject(error, message);
      findMatches(services, wanted, (found) => {
        const stored = [...new Set(found.flat())];
        const image = services.image();
        // The ACLs of a promoted topic no longer follow the source.
        const isOfOwnTopic = ({ resourceType, resourceName }: Acl) =>
          resourceType === RESOURCE_TYPE.topic &&
          image.topicIdByName.has(resourceName) &&
          !topicNamed(image, resourceName)!.mirror;
        const violation = stored
          .values()
          .map((acl) => (isOfOwnTopic(readAcl(acl)) ? null : checkMirroredEntry(image, "acls", acl)))
          .find(Boolean);
        if (violation) return reject(violation.error, violation.message);
        const filterResults = wanted.map((filter, index) => {
          const problem = filterProblem(filter);
          if (problem !== null) return { errorCode: errorCodes.INVALID_REQUEST, errorMessage: problem };
          return {
            errorMessage: null,
            matchingAcls: found[index]!.map((acl) => ({ errorMessage: null, ...readAcl(acl) })),
          };
        });
        if (stored.length === 0) return respond({ filterResults });
        alterAcls(services, { stored, adds: false }, (result) => {
          if (result.error === errorCodes.NONE) respond({ filterResults });
          else reject(result.error, result.message);
        });
      });
    });
  });
}

function filterOf(filter: ElementOf<RequestOf<typeof deleteAcls>["filters"]>): AclFilter {
  const { operation, permissionType } = filter;
  return {
    resourceType: filter.resourceTypeFilter,
    patternType: filter.patternTypeFilter,
    resourceName: filter.resourceNameFilter,
    principal: filter.principalFilter,
    host: filter.hostFilter,
    operation,
    permissionType,
  };
}

/** Returns the matching entries of each filter, in stored form. */
function findMatches(
  services: Services,
  filters: readonly AclFilter[],
  done: (found: readonly (readonly string[])[]) => void,
): void {
  const found = filters.map((): string[] => []);
  const valid = filters.map((filter) => filterProblem(filter) === null);
  const collect = (stored: string) => {
    const acl = readAcl(stored);
    for (const [index, filter] of filters.entries()) {
      if (valid[index] && matches(filter, acl)) found[index]!.push(stored);
    }
  };
  const perTurn = Math.ceil(1000 / Math.max(1, filters.length));
  describeInChunks([...services.image().access.acls.keys()], services, collect, () => done(found), perTurn);
}
