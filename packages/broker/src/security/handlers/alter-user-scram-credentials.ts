import { alterUserScramCredentials, errorCodes, type RequestOf, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { CommandResult, MetadataImage } from "../../metadata/index.ts";
import {
  hasCredential,
  mechanismOf,
  SCRAM_MECHANISMS,
  scramChanges,
  scramCredential,
  scramCredentialFrom,
  scramProblem,
  withTokenRemovals,
} from "../../metadata/index.ts";
import type { Hashing } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";
import { type ElementOf, type Handler, handler, mapThrottled, proposerFor } from "../../requests/index.ts";

type Request = RequestOf<typeof alterUserScramCredentials>;
type Upsertion = Request["upsertions"][number];
type Result = ElementOf<ResponseInputOf<typeof alterUserScramCredentials>["results"]>;
type Alteration = Request["deletions"][number] | Upsertion;

/** The request carries no timeout. */
const TIMEOUT_MS = 10_000;

/**
 * AlterUserScramCredentials (key 51, KIP-554).
 *
 * Behavior: each user's change succeeds or fails separately. The client sends a salted password; the stored keys can
 * verify the password but cannot replace it. If a request names a user twice, even for different mechanisms, nothing
 * changes for that user. Deleting a user's last credential deletes the user. Unlike in Kafka, replacing or deleting a
 * credential closes its connections, and removes the user's delegation tokens. If the user can still authenticate with
 * a PLAIN password of this node, the result has no error code, but a message that says so.
 *
 * Version notes: there is one version.
 */
export function alterUserScramCredentialsHandler(
  services: Services,
  hashing: Hashing,
): Handler<typeof alterUserScramCredentials> {
  return handler(alterUserScramCredentials, ({ deletions, upsertions }, _context, respond) => {
    const propose = proposerFor(services, { timeoutMs: TIMEOUT_MS });
    const alter = ([first, ...more]: readonly Alteration[], done: (result: CommandResult) => void) => {
      const rejection = validate(services.image(), first!, more.length > 0);
      if (rejection !== null) return done(rejection);
      const mechanism = mechanismOf(first!.mechanism)!;
      const credential = isUpsertion(first!) ? scramCredentialFrom(hashing, mechanism, first) : null;
      const changes = scramChanges(mechanism, first!.name, credential);
      const existed = scramCredential(services.image(), mechanism, first!.name) !== undefined;
      propose({ kind: "alterAccess", changes: withTokenRemovals(services.image(), changes) }, (result) => {
        const remains = result.error === errorCodes.NONE && existed && keepsPlainPassword(services, hashing, first!);
        done(remains ? { ...result, message: plainPasswordMessage(services, first!) } : result);
      });
    };
    const users = [...Map.groupBy<string, Alteration>([...deletions, ...upsertions], ({ name }) => name)];
    mapThrottled(
      users,
      services,
      ([user, alterations], done: (result: Result) => void) => {
        alter(alterations, ({ error, message }) => done({ user, errorCode: error, errorMessage: message }));
      },
      (results) => respond({ results }),
    );
  });
}

/** Whether a user that was just deleted has a PLAIN password, or one that was just changed has a different one. */
function keepsPlainPassword({ ports, image }: Services, hashing: Hashing, alteration: Alteration): boolean {
  const passwords = new Set(ports.listenerSettings?.plainPasswords?.(alteration.name));
  if (!isUpsertion(alteration)) return passwords.size > 0 && !hasCredential(image(), alteration.name);
  const { mechanism, salt, iterations, saltedPassword } = alteration;
  const { hash } = SCRAM_MECHANISMS[mechanismOf(mechanism)!];
  return [...passwords].some(
    (password) => hashing.saltPassword?.(hash, password, salt, iterations).join() !== saltedPassword.join(),
  );
}

function plainPasswordMessage({ options }: Services, { name }: Alteration): string {
  return (
    `the PLAIN password of user ${name} still works on node ${options.nodeId}; ` +
    `change or remove user_${name} in the JAAS configuration of every node`
  );
}

function isUpsertion(alteration: Alteration): alteration is Upsertion {
  return "saltedPassword" in alteration;
}

/** Applies Kafka's checks, in Kafka's order. */
function validate(image: MetadataImage, alteration: Alteration, isDuplicate: boolean): CommandResult | null {
  const { name, mechanism } = alteration;
  if (name === "") return unacceptable("the user name is empty");
  const mechanismName = mechanismOf(mechanism);
  if (mechanismName === undefined) {
    const message = `unknown SCRAM mechanism ${mechanism}; use 1 (SCRAM-SHA-256) or 2 (SCRAM-SHA-512)`;
    return { error: errorCodes.UNSUPPORTED_SASL_MECHANISM, message };
  }
  if (isUpsertion(alteration)) {
    const problem = problemOf(alteration);
    if (problem !== null) return unacceptable(problem);
  } else if (scramCredential(image, mechanismName, name) === undefined) {
    return { error: errorCodes.RESOURCE_NOT_FOUND, message: `user ${name} has no credential for ${mechanismName}` };
  }
  if (!isDuplicate) return null;
  const message = `the request changes user ${name} twice: send one request for each mechanism`;
  return { error: errorCodes.DUPLICATE_RESOURCE, message };
}

function problemOf(upsertion: Upsertion): string | null {
  const isEmpty = upsertion.salt.length === 0 || upsertion.saltedPassword.length === 0;
  return scramProblem(upsertion.name, upsertion) ?? (isEmpty ? "the salt or the salted password is empty" : null);
}

function unacceptable(message: string): CommandResult {
  return { error: errorCodes.UNACCEPTABLE_CREDENTIAL, message };
}
