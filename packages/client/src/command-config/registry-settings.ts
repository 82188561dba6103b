/** The schema registry settings of a client properties file, with the names that Confluent's clients use. */
import type { Socket } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { UsageError } from "@chronik/common";
import { tryOtherPaths } from "@chronik/credentials";
import type { TlsSettings } from "../client-settings.ts";
import type { HttpCredentials } from "../sasl/exchange.ts";
import { Properties } from "./properties.ts";
import { tlsSettings } from "./tls-settings.ts";

export interface RegistrySettings {
  /** `schema.registry.url`, which may list several URLs of one registry. */
  readonly urls: readonly string[];
  readonly credentials: HttpCredentials | null;
  /** Null if the file has no `schema.registry.ssl.*` property. */
  readonly tls: TlsSettings | null;
}

const PREFIX = "schema.registry.";
const USER_INFO = "basic.auth.user.info";
const TOKEN = "bearer.auth.token";
const OWN_PROPERTIES = [USER_INFO, TOKEN, "basic.auth.credentials.source", "bearer.auth.credentials.source"];

/** @param isKafkaProperty Recognizes the `ssl.*` names, which also exist with the prefix. */
export function isRegistryProperty(name: string, isKafkaProperty: (name: string) => boolean): boolean {
  if (!name.startsWith(PREFIX)) return OWN_PROPERTIES.includes(name);
  const rest = name.slice(PREFIX.length);
  return rest === "url" || OWN_PROPERTIES.includes(rest) || (rest.startsWith("ssl.") && isKafkaProperty(rest));
}

/** @throws UsageError */
export async function registrySettings(properties: Properties): Promise<RegistrySettings> {
  const urls = properties.get(`${PREFIX}url`)?.split(/\s*,\s*(?=https?:)/i) ?? [];
  return { urls, credentials: credentialsOf(properties), tls: await tlsOf(properties) };
}

/** Returns the TLS options of the registry's `httpTransport`. */
export function registryTlsOptions(tls: TlsSettings | null): {
  readonly tls?: Pick<ConnectionOptions, "secureContext">;
  readonly onSocket?: (socket: Socket) => void;
} {
  if (tls === null) return {};
  return { tls: { secureContext: tls.context }, onSocket: (socket) => tryOtherPaths(socket, tls.trust ?? {}) };
}

function credentialsOf(properties: Properties): HttpCredentials | null {
  const get = (name: string) => properties.get(PREFIX + name) ?? properties.get(name);
  const token = get(TOKEN);
  const userInfo = get(USER_INFO);
  if (userInfo === undefined) return token === undefined ? null : { token };
  if (token !== undefined) throw properties.invalid(TOKEN, `cannot be combined with ${USER_INFO}`);
  const colon = userInfo.indexOf(":");
  if (colon < 1) throw properties.invalid(USER_INFO, "must be user:password");
  return { username: userInfo.slice(0, colon), password: userInfo.slice(colon + 1) };
}

async function tlsOf(properties: Properties): Promise<TlsSettings | null> {
  const own = [...properties.values].filter(([name]) => name.startsWith(`${PREFIX}ssl.`));
  if (own.length === 0) return null;
  const settings = own.map(([name, value]) => ({ name: name.slice(PREFIX.length), value }));
  try {
    return (await tlsSettings(new Properties(null, settings), {})).tls;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw properties.error(error.message.replace(/(?<![\w./])ssl\./g, `${PREFIX}ssl.`));
  }
}
