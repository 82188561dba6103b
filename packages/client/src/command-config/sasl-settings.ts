import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { isScram, parseJaas } from "@chronik/security";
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

/**
 * Reads the `sasl.*` properties.
 *
 * @throws UsageError
 */
export function saslSettings(properties: Properties): SaslClient {
  const mechanism = properties.get("sasl.mechanism");
  if (mechanism === "PLAIN") return plain(passwordOf(properties, mechanism));
  if (mechanism === "OAUTHBEARER") return oauthBearerSettings(properties);
  if (mechanism !== undefined && isScram(mechanism)) {
    const isToken = optionsOf(properties).get("tokenauth")?.toLowerCase() === "true";
    return scram({ mechanism, ...passwordOf(properties, mechanism), isToken });
  }
  throw properties.invalid("sasl.mechanism", "must be PLAIN, SCRAM-SHA-256, SCRAM-SHA-512 or OAUTHBEARER");
}

function passwordOf(properties: Properties, mechanism: string): Password {
  const options = optionsOf(properties);
  const username = options.get("username");
  const password = options.get("password");
  if (username && password) return { username, password };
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
    return readFileSync(path, "utf8").trim();
  } catch (cause) {
    throw new ClientError("REFUSED", `cannot read the token: ${(cause as Error).message}`, { cause });
  }
}
