import { createAcls, errorCodes } from "@chronik/kafka-protocol";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { aclProblem } from "../authorization/acl-problems.ts";
import { writeAcl } from "../authorization/acls.ts";
import { alterAcls } from "./alter-acls.ts";
import { NO_AUTHORIZER } from "./no-authorizer.ts";

/**
 * CreateAcls (key 30).
 *
 * Behavior: an entry that already exists is not an error. Each invalid entry gets INVALID_REQUEST; the others are
 * added. Returns SECURITY_DISABLED if `authorizer.class.name` is not set.
 *
 * Version notes: no relevant differences.
 */
export function createAclsHandler(services: Services): Handler<typeof createAcls> {
  return handler(createAcls, ({ creations }, _context, respond) => {
    if (services.config.options.acls === undefined) return respond({ results: creations.map(() => NO_AUTHORIZER) });
    const acls = creations.map(({ resourcePatternType: patternType, ...acl }) => ({ ...acl, patternType }));
    const problems = acls.map(aclProblem);
    const stored = acls.filter((_acl, index) => problems[index] === null).map(writeAcl);
    const finish = (errorCode: number, errorMessage: string | null) =>
      respond({
        results: problems.map((problem) =>
          problem === null
            ? { errorCode, errorMessage }
            : { errorCode: errorCodes.INVALID_REQUEST, errorMessage: problem },
        ),
      });
    if (stored.length === 0) return finish(errorCodes.NONE, null);
    alterAcls(services, { stored, adds: true }, ({ error, message }) => finish(error, message));
  });
}
