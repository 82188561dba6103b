/** Guards against an authorizer that returns promises. A promise is truthy, so it would allow every request. */
import { isPromise, withMethods } from "../../checks.ts";
import type { Authorizer, Logger } from "../../ports.ts";

const METHODS = ["allows", "allowsAny"] as const;
const ADVICE = "an authorizer must return true or false synchronously";

/** @throws TypeError */
export function checkAuthorizer(value: unknown, name: string): void {
  withMethods(...METHODS)(value, name);
  for (const method of METHODS) {
    if (Reflect.get((value as Authorizer)[method], Symbol.toStringTag) !== "AsyncFunction") continue;
    throw new TypeError(`${name}.${method} is an async function; ${ADVICE}`);
  }
}

/** Returns an authorizer that treats a promise as a denial, and logs that once. */
export function synchronous(authorizer: Authorizer, logger: Logger): Authorizer {
  let isLogged = false;
  const decide = (verdict: boolean): boolean => {
    if (!isPromise(verdict)) return verdict;
    if (!isLogged) logger.error(`the authorizer returned a promise, so the operation is denied; ${ADVICE}`);
    isLogged = true;
    return false;
  };
  return {
    allows: (client, operation, type, name) => decide(authorizer.allows(client, operation, type, name)),
    allowsAny: (client, operation, type) => decide(authorizer.allowsAny(client, operation, type)),
    ...(authorizer.reason && { reason: authorizer.reason.bind(authorizer) }),
  };
}
