import { fileURLToPath } from "node:url";
import { readTextFile, UsageError } from "@chronik/common";
import { isScram, parseJaas } from "@chronik/credentials";
import { ClientError } from "../client-error.ts";
import type { SaslClient } from "../sasl/exchange.ts";
import { oauthBearer } from "../sasl/oauth-bearer.ts";
import { type Password, plain } from "../sasl/plain.ts";
import { scram } from "../sasl/scram.ts";
import type { Properties } from "./properties.ts";

const JAAS = "sasl.jaas.config";
const TOKEN_URL = "sasl.oauthbearer.token.endpoint.url";
const EXTENSION = "extension_";

type Options = ReadonlyMap<string, string>;

export interface SaslOverrides {
  readonly saslUsername?: string;
  readonly saslPassword?: string;
  readonly saslMechanism?: string;
}

const MECHANISMS = "must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER";

/**
 * Reads the `sasl.*` properties.
 *
 * @throws UsageError
 */
export function saslSettings(properties: Properties, overrides: SaslOverrides): SaslClient {
  const mechanism =
    overrides.saslMechanism?.toUpperCase() ??
    properties.get("sasl.mechanism") ??
    defaultMechanism(properties, overrides);
  if (mechanism === "PLAIN") return plain(passwordOf(properties, overrides, mechanism));
  if (mechanism === "OAUTHBEARER") {
    if (!hasCredentials(overrides)) return oauthBearerSettings(properties);
    throw new UsageError("OAUTHBEARER does not use a user name or password; choose another --sasl-mechanism");
  }
  if (mechanism !== undefined && isScram(mechanism)) {
    const isToken =
      overrides.saslUsername === undefined && optionsOf(properties).get("tokenauth")?.toLowerCase() === "true";
    return scram({ mechanism, ...passwordOf(properties, overrides, mechanism), isToken });
  }
  if (overrides.saslMechanism !== undefined) throw new UsageError(`--sasl-mechanism ${MECHANISMS}`);
  throw properties.invalid("sasl.mechanism", MECHANISMS);
}

function hasCredentials({ saslUsername, saslPassword }: SaslOverrides): boolean {
  return (saslUsername ?? saslPassword) !== undefined;
}

/** A file that configures SASL on its own must name the mechanism, because Kafka's default is GSSAPI. */
function defaultMechanism(properties: Properties, overrides: SaslOverrides): string | undefined {
  return hasCredentials(overrides) || !properties.get("security.protocol") ? "SCRAM-SHA-256" : undefined;
}

function passwordOf(properties: Properties, overrides: SaslOverrides, mechanism: string): Password {
  const options = optionsOf(properties);
  const username = overrides.saslUsername ?? options.get("username");
  // The password in the file belongs to the user in the file.
  const password = overrides.saslPassword ?? (username === options.get("username") ? options.get("password") : "");
  if (username && password) return { username, password };
  if (hasCredentials(overrides) || !properties.get("sasl.mechanism")) {
    throw properties.error(
      "SASL authentication needs a user name and a password; set --sasl-username and --sasl-password, or " +
        "CHRONIK_SASL_USERNAME and CHRONIK_SASL_PASSWORD",
    );
  }
  const module = mechanism === "PLAIN" ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
  const example = `org.apache.kafka.common.security.${module} required username="…" password="…";`;
  throw properties.invalid(JAAS, `must specify a username and a password: ${example}`);
}

/** Returns the login module's options, or an empty map if there is no JAAS configuration. */
function optionsOf(properties: Properties): Options {
  const line = properties.get(JAAS);
  if (line === undefined) return new Map();
  const parsed = parseJaas(line);
  if (parsed.ok) return parsed.value.options;
  throw properties.invalid(JAAS, parsed.problem);
}

function oauthBearerSettings(properties: Properties): SaslClient {
  const options = optionsOf(properties);
  const extensions = [...options]
    .filter(([name]) => name.startsWith(EXTENSION))
    .map(([name, value]) => [name.slice(EXTENSION.length), value] as const);
  return oauthBearer({ token: tokenSource(properties, options), extensions: new Map(extensions) });
}

/** Supports Kafka's `file:` token endpoint URL and the options of Strimzi's widely used login module. */
function tokenSource(properties: Properties, options: Options): () => string {
  const token = options.get("oauth.access.token");
  if (token) return () => token;
  const path = options.get("oauth.access.token.location");
  if (path) return () => readToken(path);
  const url = properties.get(TOKEN_URL);
  if (url?.startsWith("file:")) {
    const file = pathOf(url, properties);
    return () => readToken(file);
  }
  throw properties.invalid(
    TOKEN_URL,
    "must be the URL of a token file, such as file:///run/token; HTTP token endpoints are not supported",
  );
}

function pathOf(url: string, properties: Properties): string {
  try {
    return fileURLToPath(url);
  } catch {
    throw properties.invalid(TOKEN_URL, "must have three slashes and an absolute path, as in file:///run/token");
  }
}

function readToken(path: string): string {
  try {
    return readTextFile(path).trim();
  } catch (cause) {
    throw new ClientError("REFUSED", `cannot read the token: ${(cause as Error).message}`, { cause });
  }
}
