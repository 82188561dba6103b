import type { SignIn } from "@chronik/broker";
import type { Mechanism, SignInTools } from "./mechanism.ts";
import { oauthBearer } from "./oauth-bearer.ts";
import { plain } from "./plain.ts";
import { plainUsers } from "./plain-users.ts";
import { SaslSettings } from "./sasl-settings.ts";
import { scram } from "./scram.ts";
import { tokenRules } from "./token-rules.ts";

/** How clients sign in on one listener. The users of PLAIN can change. */
export interface ChangingSignIn extends SignIn {
  /** @throws ServerError (INVALID_CONFIGURATION) where the users cannot be those of these settings. Nothing changes. */
  check(settings: ReadonlyMap<string, string>): void;
  /** For clients that sign in from now on. Where there is something wrong, the users stay as they are, and the log says so. */
  change(settings: ReadonlyMap<string, string>): void;
}

const PLAIN = "PLAIN";

const MECHANISMS: Readonly<Record<string, (settings: SaslSettings, tools: SignInTools) => Mechanism>> = {
  PLAIN: (settings) => plain(plainUsers(settings)),
  "SCRAM-SHA-256": (settings) => builtInScram("SCRAM-SHA-256", settings),
  "SCRAM-SHA-512": (settings) => builtInScram("SCRAM-SHA-512", settings),
  OAUTHBEARER: (settings, tools) => oauthBearer(tokenRules(settings, tools)),
};

const ENABLED = "sasl.enabled.mechanisms";

/**
 * How clients sign in on one listener.
 *
 * @param settings Kafka's, as they hold on the listener: names without `listener.name.<name>.`.
 * @throws ServerError (INVALID_CONFIGURATION) that says what to change.
 */
export function createSignIn(settings: ReadonlyMap<string, string>, tools: SignInTools): ChangingSignIn {
  const all = new SaslSettings(settings);
  const names = enabledMechanisms(all);
  const mechanisms = new Map(
    names.map((name) => {
      const own = new SaslSettings(settings, name);
      const sessionMsMax = own.number("connections.max.reauth.ms", 0);
      return [name, { begin: MECHANISMS[name]!(own, tools), sessionMsMax }];
    }),
  );
  let plainNames = new Set(mechanisms.has(PLAIN) ? plainUsers(new SaslSettings(settings, PLAIN)).keys() : []);
  return {
    mechanisms: names,
    isUserRemoved: (mechanism, user) => mechanism === PLAIN && !plainNames.has(user),
    begin: (mechanism, credentials) => mechanisms.get(mechanism)!.begin(credentials),
    requestBytesMax: all.number("sasl.server.max.receive.size", 512 * 1024),
    failureDelayMs: all.number("connection.failed.authentication.delay.ms", 100),
    sessionMsMax: (mechanism) => mechanisms.get(mechanism)!.sessionMsMax,
    check(changed) {
      if (mechanisms.has(PLAIN)) plainUsers(new SaslSettings(changed, PLAIN));
    },
    change(changed) {
      const before = mechanisms.get(PLAIN);
      if (before === undefined) return;
      try {
        const users = plainUsers(new SaslSettings(changed, PLAIN));
        mechanisms.set(PLAIN, { ...before, begin: plain(users) });
        plainNames = new Set(users.keys());
      } catch (error) {
        tools.logger.error(`the users of PLAIN stay as they are: ${(error as Error).message}`);
      }
    },
  };
}

/** A custom callback handler decides who may authenticate, so it must not be ignored. */
function builtInScram(name: Parameters<typeof scram>[0], settings: SaslSettings): Mechanism {
  const setting = "sasl.server.callback.handler.class";
  const handler = settings.own(setting);
  if (handler === null || handler.endsWith(".ScramServerCallbackHandler")) return scram(name);
  throw settings.problem(setting, "Java classes cannot be loaded; remove it and create SCRAM users with kafka-configs");
}

function enabledMechanisms(settings: SaslSettings): readonly string[] {
  const known = Object.keys(MECHANISMS);
  const names = settings.list(ENABLED);
  const choice = `set it to some of ${known.join(", ")}`;
  if (names.length === 0)
    throw settings.problem(ENABLED, `clients have to sign in here, and nothing says how: ${choice}`);
  if (names.includes("GSSAPI")) throw settings.problem(ENABLED, `there is no sign-in by Kerberos (GSSAPI): ${choice}`);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw settings.problem(ENABLED, `there is no mechanism ${unknown}: ${choice}`);
  return names;
}
