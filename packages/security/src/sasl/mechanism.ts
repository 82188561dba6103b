import type { Clock, Credentials, Logger, SaslExchange, SaslStep } from "@chronik/broker";
import { visible } from "@chronik/common";

/** A SASL mechanism as configured for one listener. Starts an exchange. */
export type Mechanism = (credentials: Credentials) => SaslExchange;

export interface AuthenticatorTools {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Whether to prefetch the OAUTHBEARER signing keys before the first client connects. Default: true. */
  readonly fetchesKeys?: boolean;
}

/** Used for both unknown users and wrong passwords, to prevent user enumeration. */
export const INVALID_CREDENTIALS = "the user name or the password is wrong";

const NAME_CHARACTERS_MAX = 64;

/** Quotes, escapes and truncates an untrusted name for the log. */
export function quoted(name: string): string {
  const characters = [...name.slice(0, 2 * NAME_CHARACTERS_MAX)];
  const isLong = characters.length > NAME_CHARACTERS_MAX;
  const shown = characters.slice(0, NAME_CHARACTERS_MAX).join("").replace(/["\\]/g, "\\$&");
  return `"${visible(shown)}${isLong ? "…" : ""}"`;
}

/** Rejects a malformed message without quoting it, because it may contain secrets. */
export function malformed(mechanism: string): SaslStep {
  return { kind: "refused", reason: `malformed ${mechanism} message` };
}

/** As in Kafka, impersonation is not allowed. */
export function impersonationRejected(user: string): SaslStep {
  const reason = "the authorization id must be empty or equal to the authenticated user";
  return { kind: "refused", reason, log: `user ${quoted(user)} requested a different authorization id` };
}

const utf8 = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** Returns null if the message is not valid UTF-8. */
export function textOf(message: Uint8Array): string | null {
  try {
    return utf8.decode(message);
  } catch {
    return null;
  }
}
