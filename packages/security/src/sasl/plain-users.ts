import { parseJaas } from "@chronik/credentials";
import type { SaslSettings } from "./sasl-settings.ts";

const SETTING = "sasl.jaas.config";
const MODULE = "PlainLoginModule";
const USER_PREFIX = "user_";
const FORM = `org.apache.kafka.common.security.plain.${MODULE} required user_alice="password";`;

/**
 * Reads the PLAIN users from the options `user_<name>="<password>"`, as Kafka does. The options `username` and
 * `password` are for inter-broker authentication and are ignored.
 *
 * @throws ServerError if the setting is missing or invalid.
 */
export function plainUsers(settings: SaslSettings): ReadonlyMap<string, string> {
  const handler = settings.text("sasl.server.callback.handler.class");
  if (handler !== null) {
    throw settings.problem(
      "sasl.server.callback.handler.class",
      "Java classes cannot be loaded: define PLAIN users in sasl.jaas.config",
    );
  }
  const line = settings.own(SETTING);
  if (line === null) throw settings.problem(SETTING, `must be set to define the PLAIN users: ${FORM}`);
  const parsed = parseJaas(line);
  if (!parsed.ok) throw settings.problem(SETTING, parsed.problem);
  const { className, options } = parsed.value;
  if (className.split(".").at(-1) !== MODULE)
    throw settings.problem(SETTING, `the login module must be ${MODULE}: ${FORM}`);
  const users = [...options].flatMap(([name, password]): [string, string][] => {
    return name.startsWith(USER_PREFIX) ? [[name.slice(USER_PREFIX.length), password]] : [];
  });
  if (users.length === 0) throw settings.problem(SETTING, `defines no users, so no client could authenticate: ${FORM}`);
  if (users.some(([name, password]) => name === "" || password === "")) {
    throw settings.problem(SETTING, "a user has no name or no password");
  }
  return new Map(users);
}
