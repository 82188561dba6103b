import { describeUserScramCredentials, errorCodes, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { MetadataImage } from "../../metadata/index.ts";
import { MECHANISM_NAMES, SCRAM_MECHANISMS, scramCredential, scramUsers } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { describeInChunks, type ElementOf, type Handler, handler } from "../../requests/index.ts";

type Result = ElementOf<ResponseInputOf<typeof describeUserScramCredentials>["results"]>;

/**
 * DescribeUserScramCredentials (key 50, KIP-554).
 *
 * Behavior: lists the mechanisms for which users have credentials, without anything that helps to guess a password. An
 * empty list selects all users. A user without credentials gets RESOURCE_NOT_FOUND, a duplicate DUPLICATE_RESOURCE.
 *
 * Version notes: there is one version.
 */
export function describeUserScramCredentialsHandler(services: Services): Handler<typeof describeUserScramCredentials> {
  return handler(describeUserScramCredentials, ({ users }, _context, respond) => {
    const image = services.image();
    const requested = new Map<string, number>();
    for (const { name } of users ?? []) requested.set(name, (requested.get(name) ?? 0) + 1);
    const names = requested.size > 0 ? [...requested.keys()] : [...scramUsers(image)].sort();
    const describe = (user: string): Result => {
      if ((requested.get(user) ?? 1) > 1) {
        return rejected(user, errorCodes.DUPLICATE_RESOURCE, `the request names user ${user} more than once`);
      }
      const credentialInfos = credentialInfosOf(image, user);
      if (credentialInfos.length > 0) return { user, errorCode: errorCodes.NONE, errorMessage: null, credentialInfos };
      return rejected(user, errorCodes.RESOURCE_NOT_FOUND, `user ${user} has no SCRAM credentials`);
    };
    describeInChunks(names, services, describe, (results) => {
      respond({ errorCode: errorCodes.NONE, errorMessage: null, results });
    });
  });
}

function rejected(user: string, errorCode: number, errorMessage: string): Result {
  return { user, errorCode, errorMessage, credentialInfos: [] };
}

function credentialInfosOf(image: MetadataImage, user: string): NonNullable<Result["credentialInfos"]> {
  return MECHANISM_NAMES.flatMap((name) => {
    const credential = scramCredential(image, name, user);
    return credential === undefined
      ? []
      : { mechanism: SCRAM_MECHANISMS[name].type, iterations: credential.iterations };
  });
}
