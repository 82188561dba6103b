/** Authorization, the audit log, ACLs, SCRAM users and delegation tokens. */

export { aclProblem } from "./authorization/acl-problems.ts";
export {
  type Acl,
  ANY_PRINCIPAL,
  ANY_RESOURCE,
  CLUSTER,
  describeAcl,
  PATTERN,
  PERMISSION,
  RESOURCE_TYPE,
  readAcl,
  writeAcl,
} from "./authorization/acls.ts";
export { authorized, authorizerOf, hasAuthorizer } from "./authorization/authorized.ts";
export {
  CLUSTER_OPERATIONS,
  GROUP_OPERATIONS,
  OPERATIONS_NOT_ASKED,
  TOPIC_OPERATIONS,
} from "./authorization/authorized-operations.ts";
export { checkAuthorizer } from "./authorization/custom-authorizer.ts";
export { hasHostAcls, isRestrictedAt } from "./authorization/host-acls.ts";
export { bypassForOwnRequests } from "./authorization/own-requests.ts";
export type { AddHandlers } from "./authorization/rules.ts";
export { SubjectAuthorizer } from "./authorization/subject-authorizer.ts";
export { addSecurityHandlers } from "./handlers/add-handlers.ts";
