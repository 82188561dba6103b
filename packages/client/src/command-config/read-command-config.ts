import { type Address, readPropertiesFile, type Setting } from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { type ClientSettings, PLAINTEXT } from "../client-settings.ts";
import { type BootstrapServer, PROTOCOLS, parseBootstrapServers } from "./bootstrap-servers.ts";
import { KNOWN_PROPERTIES, UNSUPPORTED_PROPERTIES } from "./known-properties.ts";
import { Properties } from "./properties.ts";
import { isRegistryProperty } from "./registry-settings.ts";
import { type SaslOverrides, saslSettings } from "./sasl-settings.ts";
import { type TlsOverrides, tlsSettings } from "./tls-settings.ts";

export interface CommandConfig {
  readonly settings: ClientSettings;
  /** Null if neither the file nor the overrides name any. */
  readonly servers: readonly Address[] | null;
  /** One sentence for each ignored or questionable property. */
  readonly warnings: readonly string[];
  /** The contents of the file, for settings that only some commands read. */
  readonly properties: Properties;
}

/** Settings from the command line, named after its options. They take precedence over the file. */
export interface ConnectionOverrides extends SaslOverrides, TlsOverrides {
  readonly bootstrapServer?: readonly BootstrapServer[];
  readonly tls?: boolean;
}

const NO_FILE = { settings: [], problems: [], warnings: [] };
const NO_TLS = { tls: null, warnings: [] };
const PROPERTY_NAME = /^[a-z]+([._][a-z]+)+$/i;
const KNOWN: ReadonlySet<string> = new Set(KNOWN_PROPERTIES);

/**
 * Reads a Kafka client properties file in the format that Kafka's own tools accept. TLS is used if any source asks for
 * it, and so is SASL: no source can turn off what another one requires.
 *
 * @param file Null to use only the overrides.
 * @throws UsageError explaining what to change.
 */
export async function readCommandConfig(
  file: string | null,
  overrides: ConnectionOverrides = {},
): Promise<CommandConfig> {
  const {
    settings,
    problems,
    warnings: fileWarnings,
  } = file === null ? NO_FILE : readPropertiesFile(file, process.cwd());
  const properties = new Properties(file, settings, [...fileWarnings, ...settings.flatMap(warningOf)]);
  if (problems.length > 0) throw properties.error(problems.join("\n"));
  const configured = serversOf(properties);
  const { bootstrapServer = [], saslUsername, saslPassword, saslMechanism, tlsCa, tlsCert, tlsKey } = overrides;
  const schemes = [...(configured ?? []), ...bootstrapServer].flatMap(({ protocol }) => protocol ?? []);
  const protocols = [protocolOf(properties), ...schemes];
  const usesTls =
    overrides.tls || (tlsCa ?? tlsCert ?? tlsKey) !== undefined || protocols.some((each) => each.endsWith("SSL"));
  const usesSasl =
    (saslUsername ?? saslPassword ?? saslMechanism) !== undefined || protocols.some((each) => each.startsWith("SASL"));
  const { tls, warnings } = usesTls ? await tlsSettings(properties, overrides) : NO_TLS;
  return {
    settings: {
      clientId: properties.get("client.id") ?? PLAINTEXT.clientId,
      requestTimeoutMs: properties.timeoutMs("request.timeout.ms") ?? PLAINTEXT.requestTimeoutMs,
      tls,
      sasl: usesSasl ? saslSettings(properties, overrides) : null,
    },
    servers: overrides.bootstrapServer ?? configured,
    warnings: [...properties.ignored, ...warnings],
    properties,
  };
}

function protocolOf(properties: Properties): string {
  const protocol = properties.get("security.protocol")?.toUpperCase() ?? "PLAINTEXT";
  if (PROTOCOLS.includes(protocol)) return protocol;
  throw properties.invalid("security.protocol", `must be one of ${PROTOCOLS.join(", ")}`);
}

function warningOf({ name, value, origin }: Setting): string[] {
  const why = withoutEffect(name);
  // A stray line may be part of a password or a private key, and a node logs these sentences for its mirror.
  const isName = PROPERTY_NAME.test(name) || (/^[a-z-]+$/.test(name) && value !== "");
  return why === null ? [] : [`${origin}: ${isName ? name : "this line"} has no effect: ${why}`];
}

function withoutEffect(name: string): string | null {
  if (UNSUPPORTED_PROPERTIES.has(name)) return "chronik does not support it";
  if (KNOWN.has(name) || isRegistryProperty(name, (each) => KNOWN.has(each))) return null;
  const nearest = nearestName(name, KNOWN_PROPERTIES);
  return `unknown Kafka client property${nearest === undefined ? "" : `; did you mean ${nearest}?`}`;
}

function serversOf(properties: Properties): readonly BootstrapServer[] | null {
  const name = "bootstrap.servers";
  const text = properties.get(name);
  if (text === undefined) return null;
  const parsed = parseBootstrapServers(text);
  if (parsed.ok) return parsed.value;
  throw properties.invalid(name, parsed.problem);
}
