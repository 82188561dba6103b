/**
 * Turns the SASL settings of the controller listener into a shared secret.
 *
 * Nodes do not run a SASL exchange. The user name and password with which a Kafka node would authenticate become the
 * pre-shared key of a TLS connection, so each side proves that it has them, and all traffic is encrypted.
 */
import { isScram, parseJaas } from "@chronik/credentials";
import { type ListenerSecurity, ownPrefix } from "../listener-security.ts";
import { SaslSettings } from "../sasl/sasl-settings.ts";

const MECHANISM = "sasl.mechanism.controller.protocol";
/** The same as for `chronik.cluster.secret`. */
const PASSWORD_LENGTH_MIN = 16;

export type SaslCredentials =
  | { readonly secret: string; readonly setting: string; readonly warning: string | undefined }
  /** Why the settings cannot authenticate nodes, and what to change. */
  | { readonly problem: string };

export function saslCredentials(listener: string, { protocol, settings }: ListenerSecurity): SaslCredentials {
  const mechanism = settings.get(MECHANISM) || "GSSAPI";
  if (mechanism !== "PLAIN" && !isScram(mechanism)) {
    const choices = "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512";
    return { problem: `nodes cannot authenticate each other with ${mechanism}: set ${MECHANISM} to ${choices}` };
  }
  if (protocol === "SASL_SSL" && settings.get("ssl.client.auth") === "required") {
    const change = `set ${listener}:SSL in listener.security.protocol.map and remove the listener's SASL settings`;
    return { problem: `nodes cannot require both a certificate and a password from each other: ${change}` };
  }
  const setting = `${ownPrefix(listener)}${mechanism.toLowerCase()}.sasl.jaas.config`;
  const line = new SaslSettings(settings, mechanism).own("sasl.jaas.config");
  const parsed = line === null ? undefined : parseJaas(line);
  if (parsed?.ok === false) return { problem: `${setting} is invalid (${parsed.problem}): correct it` };
  const [username, password] = ["username", "password"].map((name) => parsed?.value.options.get(name));
  if (!username || !password) {
    return { problem: `this node has no credentials: set the same username and password in ${setting} on all nodes` };
  }
  const secret = JSON.stringify(["SASL credentials", username, password]);
  if (password.length >= PASSWORD_LENGTH_MIN) return { secret, setting, warning: undefined };
  const weakness =
    `anyone who records the traffic between nodes can guess a short password offline: use at least ` +
    `${PASSWORD_LENGTH_MIN} random characters for the password in ${setting}`;
  // SASL_PLAINTEXT exposes the password to an eavesdropper in Kafka too, but SASL_SSL does not.
  return protocol === "SASL_SSL" ? { problem: weakness } : { secret, setting, warning: weakness };
}
