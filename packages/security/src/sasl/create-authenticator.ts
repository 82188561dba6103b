import type { SaslProvider } from "@chronik/broker";
import type { ScramMechanism } from "@chronik/credentials";
import { hasPlaceholder, UNRESOLVED_PLACEHOLDER } from "@chronik/credentials";
import { type AuthenticatorTools, type Mechanism, quoted } from "./mechanism.ts";
import { oauthBearer } from "./oauth-bearer.ts";
import { plain } from "./plain.ts";
import { PlainPasswords } from "./plain-passwords.ts";
import { plainUsers } from "./plain-users.ts";
import { SaslSettings } from "./sasl-settings.ts";
import { scram } from "./scram.ts";
import { type CheckToken, checkToken } from "./token-check.ts";
import { tokenRules } from "./token-rules.ts";
import { unsignedTokenCheck, usesUnsignedTokens } from "./unsigned-tokens.ts";

/** The SASL authenticator of one listener, whose PLAIN users can change at runtime. */
export interface DynamicAuthenticator extends SaslProvider {
  /**
   * Validates new settings without applying them.
   *
   * @throws ServerError (INVALID_CONFIGURATION) if their users are invalid.
   */
  check(settings: ReadonlyMap<string, string>): void;
  /** Applies new settings. If they are invalid, logs an error and keeps the current users. */
  change(settings: ReadonlyMap<string, string>): void;
  /**
   * Returns a number that changes when a PLAIN user gets another password or is removed, even if the change is then
   * undone. Undefined if there is no such user.
   */
  plainVersion(user: string): number | undefined;
  /** Undefined if there is no such PLAIN user. */
  plainPassword(user: string): string | undefined;
  /** Disables the PLAIN passwords that match, and enables all others again. */
  disablePlainPasswords(matches: (user: string, password: string) => boolean): void;
}

const PLAIN = "PLAIN";

type CreateMechanism = (settings: SaslSettings, tools: AuthenticatorTools, passwords: PlainPasswords) => Mechanism;

const MECHANISMS: Readonly<Record<string, CreateMechanism>> = {
  PLAIN(settings, _tools, passwords) {
    passwords.update(plainUsers(settings));
    return plain(passwords);
  },
  "SCRAM-SHA-256": (settings) => builtInScram("SCRAM-SHA-256", settings),
  "SCRAM-SHA-512": (settings) => builtInScram("SCRAM-SHA-512", settings),
  OAUTHBEARER: (settings, tools) => oauthBearer(tokenCheck(settings, tools)),
};

const ENABLED = "sasl.enabled.mechanisms";

/**
 * Creates the SASL authenticator of one listener.
 *
 * @param settings The listener's effective settings, without the `listener.name.<name>.` prefix.
 * @throws ServerError (INVALID_CONFIGURATION) if a setting is invalid.
 */
export function createAuthenticator(
  settings: ReadonlyMap<string, string>,
  tools: AuthenticatorTools,
): DynamicAuthenticator {
  const all = new SaslSettings(settings);
  const names = enabledMechanisms(all);
  const passwords = new PlainPasswords();
  const mechanisms = new Map(
    names.map((name) => {
      const own = new SaslSettings(settings, name);
      // As in Kafka, a negative value disables re-authentication.
      const isNegative = /^-\d+$/.test(own.text("connections.max.reauth.ms") ?? "");
      const sessionMsMax = isNegative ? 0 : own.duration("connections.max.reauth.ms", 0);
      return [name, { begin: MECHANISMS[name]!(own, tools, passwords), sessionMsMax }];
    }),
  );
  return {
    mechanisms: names,
    plainVersion: (user) => passwords.of(user)?.version,
    plainPassword: (user) => passwords.of(user)?.password,
    disablePlainPasswords: (matches) => passwords.disable(matches),
    begin: (mechanism, credentials) => mechanisms.get(mechanism)!.begin(credentials),
    requestBytesMax: all.number("sasl.server.max.receive.size", 512 * 1024),
    failureDelayMs: all.number("connection.failed.authentication.delay.ms", 100),
    sessionMsMax: (mechanism) => mechanisms.get(mechanism)!.sessionMsMax,
    check(changed) {
      if (mechanisms.has(PLAIN)) plainUsers(new SaslSettings(changed, PLAIN));
    },
    change(changed) {
      if (!mechanisms.has(PLAIN)) return;
      try {
        passwords.update(withoutPlaceholders(plainUsers(new SaslSettings(changed, PLAIN)), tools));
      } catch (error) {
        tools.logger.error(`keeping the current PLAIN users: ${(error as Error).message}`);
      }
    },
  };
}

/** An earlier version may have stored such a password. The other users of the setting keep their access. */
function withoutPlaceholders(
  users: ReadonlyMap<string, string>,
  { logger }: AuthenticatorTools,
): ReadonlyMap<string, string> {
  const usable = new Map<string, string>();
  for (const [user, password] of users) {
    if (!hasPlaceholder(password)) usable.set(user, password);
    else logger.error(`PLAIN user ${quoted(user)} is disabled: its dynamic password ${UNRESOLVED_PLACEHOLDER}`);
  }
  return usable;
}

function tokenCheck(settings: SaslSettings, tools: AuthenticatorTools): CheckToken {
  if (usesUnsignedTokens(settings)) return unsignedTokenCheck(settings, tools);
  const rules = tokenRules(settings, tools);
  return (token) => checkToken(token, rules);
}

/** A custom callback handler decides who may authenticate, so it must not be ignored. */
function builtInScram(name: ScramMechanism, settings: SaslSettings): Mechanism {
  const setting = "sasl.server.callback.handler.class";
  const handler = settings.own(setting);
  if (handler === null || handler.endsWith(".ScramServerCallbackHandler")) return scram(name);
  throw settings.problem(setting, "Java classes cannot be loaded; remove it and create SCRAM users with chronik users");
}

function enabledMechanisms(settings: SaslSettings): readonly string[] {
  const known = Object.keys(MECHANISMS);
  const names = settings.list(ENABLED);
  const choice = `set it to one or more of ${known.join(", ")}`;
  if (names.length === 0)
    throw settings.problem(ENABLED, `this listener uses SASL, but no mechanism is enabled: ${choice}`);
  if (names.includes("GSSAPI")) throw settings.problem(ENABLED, `Kerberos (GSSAPI) is not supported: ${choice}`);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw settings.problem(ENABLED, `unknown mechanism ${unknown}: ${choice}`);
  return names;
}
