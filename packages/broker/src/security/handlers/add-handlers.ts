import type { Services } from "../../requests/index.ts";
import type { AddHandlers } from "../authorization/rules.ts";
import { alterUserScramCredentialsHandler } from "./alter-user-scram-credentials.ts";
import { createAclsHandler } from "./create-acls.ts";
import { createDelegationTokenHandler } from "./create-delegation-token.ts";
import { deleteAclsHandler } from "./delete-acls.ts";
import { describeAclsHandler } from "./describe-acls.ts";
import { describeDelegationTokenHandler } from "./describe-delegation-token.ts";
import { describeUserScramCredentialsHandler } from "./describe-user-scram-credentials.ts";
import { expireDelegationTokenHandler } from "./expire-delegation-token.ts";
import { renewDelegationTokenHandler } from "./renew-delegation-token.ts";

/** Adds the APIs for ACLs, SCRAM users and delegation tokens. */
export function addSecurityHandlers(add: AddHandlers, services: Services): void {
  add(describeAclsHandler(services), createAclsHandler(services), deleteAclsHandler(services));
  add(describeUserScramCredentialsHandler(services));
  const { hashing } = services.ports;
  if (hashing !== undefined) add(alterUserScramCredentialsHandler(services, hashing));
  add(createDelegationTokenHandler(services), renewDelegationTokenHandler(services));
  add(expireDelegationTokenHandler(services), describeDelegationTokenHandler(services));
}
