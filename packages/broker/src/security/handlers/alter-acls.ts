import { errorCodes } from "@chronik/kafka-protocol";
import type { AccessChange, CommandResult } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { proposerFor } from "../../requests/index.ts";

/** These requests carry no timeout, so use Kafka's default `request.timeout.ms`. */
const TIMEOUT_MS = 30_000;
/** Total ACL length that always fits into one command, whatever the characters. */
const COMMAND_LENGTH_MAX = 150_000;

/** Adds or removes ACLs. Very large changes are split into several commands, which stop at the first failure. */
export function alterAcls(
  services: Services,
  { stored, adds }: { readonly stored: readonly string[]; readonly adds: boolean },
  done: (result: CommandResult) => void,
): void {
  const propose = proposerFor(services, { timeoutMs: TIMEOUT_MS });
  const parts = inParts(stored.map((acl) => ({ kind: "acls", key: acl, value: adds ? acl : null })));
  const proposeFrom = (index: number): void => {
    propose({ kind: "alterAccess", changes: parts[index]! }, (result) => {
      if (result.error !== errorCodes.NONE || index + 1 === parts.length) done(result);
      else proposeFrom(index + 1);
    });
  };
  proposeFrom(0);
}

/** Returns at least one part, so that even an empty change gets a result from the metadata log. */
function inParts(changes: readonly AccessChange[]): readonly (readonly AccessChange[])[] {
  const parts: AccessChange[][] = [[]];
  let length = 0;
  for (const change of changes) {
    length += change.key.length;
    if (length > COMMAND_LENGTH_MAX && parts.at(-1)!.length > 0) {
      parts.push([]);
      length = change.key.length;
    }
    parts.at(-1)!.push(change);
  }
  return parts;
}
