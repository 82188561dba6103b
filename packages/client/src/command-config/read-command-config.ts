import { nearestName } from "@chronik/broker/internal";
import { type Address, parseServer, readPropertiesFile, type Setting, UsageError } from "@chronik/common";
import { type ClientSettings, PLAINTEXT } from "../client-settings.ts";
import { KNOWN_PROPERTIES, UNSUPPORTED_PROPERTIES } from "./known-properties.ts";
import { Properties } from "./properties.ts";
import { saslSettings } from "./sasl-settings.ts";
import { tlsSettings } from "./tls-settings.ts";

export interface CommandConfig {
  readonly settings: ClientSettings;
  /** Null if the file does not set bootstrap.servers. */
  readonly servers: readonly Address[] | null;
  /** One sentence for each ignored or questionable property. */
  readonly warnings: readonly string[];
}

const PROTOCOLS: readonly string[] = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];
const NO_TLS = { tls: null, warnings: [] };
const KNOWN: ReadonlySet<string> = new Set(KNOWN_PROPERTIES);

/**
 * Reads a Kafka client properties file in the format that Kafka's own tools accept.
 *
 * @throws UsageError explaining what to change in the file.
 */
export async function readCommandConfig(file: string): Promise<CommandConfig> {
  const { settings, problems } = readPropertiesFile(file, process.cwd());
  if (problems.length > 0) throw new UsageError(problems.join("\n"));
  const properties = new Properties(file, settings);
  const protocol = properties.get("security.protocol")?.toUpperCase() ?? "PLAINTEXT";
  if (!PROTOCOLS.includes(protocol)) {
    throw properties.invalid("security.protocol", `must be one of ${PROTOCOLS.join(", ")}`);
  }
  const { tls, warnings } = protocol.endsWith("SSL") ? await tlsSettings(properties) : NO_TLS;
  return {
    settings: {
      clientId: properties.get("client.id") ?? PLAINTEXT.clientId,
      requestTimeoutMs: requestTimeoutMs(properties),
      tls,
      sasl: protocol.startsWith("SASL") ? saslSettings(properties) : null,
    },
    servers: serversOf(properties),
    warnings: [...warnings, ...settings.flatMap(warningOf)],
  };
}

function warningOf({ name, origin }: Setting): string[] {
  const why = withoutEffect(name);
  return why === null ? [] : [`${origin}: ${name} has no effect: ${why}`];
}

function withoutEffect(name: string): string | null {
  if (UNSUPPORTED_PROPERTIES.has(name)) return "chronik does not support it";
  if (KNOWN.has(name)) return null;
  const nearest = nearestName(name, KNOWN_PROPERTIES);
  return `unknown Kafka client property${nearest === undefined ? "" : `; did you mean ${nearest}?`}`;
}

function requestTimeoutMs(properties: Properties): number {
  const name = "request.timeout.ms";
  const digits = properties.get(name);
  if (digits === undefined) return PLAINTEXT.requestTimeoutMs;
  const ms = Number(digits);
  if (/^\d+$/.test(digits) && ms >= 1 && ms <= 2 ** 31 - 1) return ms;
  throw properties.invalid(name, "must be a positive integer");
}

function serversOf(properties: Properties): readonly Address[] | null {
  const name = "bootstrap.servers";
  const servers = properties.get(name)?.split(",");
  if (servers === undefined) return null;
  return servers.map((server) => {
    const parsed = parseServer(server.trim());
    if (parsed.ok) return parsed.value;
    throw properties.invalid(name, parsed.problem);
  });
}
