import type { NodeConfigValues } from "@chronik/broker/internal";
import { type Address, formatAddress, isLoopback, LOOPBACK, PORT_MAX, type Setting } from "@chronik/common";
import type { ParsedConfig } from "@chronik/kafka-protocol/internal";
import { type ListenerSecurity, listenerSecurity } from "@chronik/security";
import { isReachableFrom, usesTls } from "./client-protection.ts";
import type { ClientListenerConfig, ListenerAddresses } from "./listener-addresses.ts";
import type { SettingsParser } from "./parse-settings.ts";

export const REGISTRY_SETTING = "chronik.schema.registry.listener";
export const CONTEXTS_SETTING = "chronik.schema.registry.ignore.contexts";
const SSL_SETTING = "chronik.schema.registry.ssl";
const SASL_SETTING = "chronik.schema.registry.sasl.listener.name";
/** The listener name in `listener.name.registry.ssl.…`. */
export const REGISTRY_LISTENER = "REGISTRY";
/** The port at which clients of Confluent's registry expect it. */
const USUAL_PORT = 8081;

/** The settings of a store: those that provide its contents, and those for reading them. */
interface Store {
  readonly contents: readonly string[];
  readonly others: readonly string[];
}

const KEYSTORE: Store = {
  contents: ["ssl.keystore.location", "ssl.keystore.key", "ssl.keystore.certificate.chain"],
  others: ["ssl.keystore.type", "ssl.keystore.password", "ssl.key.password"],
};
const TRUSTSTORE: Store = {
  contents: ["ssl.truststore.location", "ssl.truststore.certificates"],
  others: ["ssl.truststore.type", "ssl.truststore.password"],
};

export interface SchemaRegistryConfig {
  /** Port 0 selects an ephemeral port. */
  readonly address: Address;
  /** Whether an ephemeral port is used if that of `address` is taken. */
  readonly isPortOptional: boolean;
  /** Null if the registry uses plain HTTP. */
  readonly security: ListenerSecurity | null;
  /** The client listener whose dynamic changes of a store setting apply to the registry, by setting name. */
  readonly follows?: ReadonlyMap<string, string>;
  /** The client listener whose SASL users and tokens the registry accepts. */
  readonly saslListener: string | null;
  /** Whether a request without credentials is served. */
  readonly allowsAnonymous: boolean;
  /** Whether the default context is served although the log has others. Default: false. */
  readonly ignoresContexts?: boolean;
}

interface Context {
  readonly parser: SettingsParser;
  readonly listeners: ListenerAddresses;
  /** All explicit settings, by name. */
  readonly settings: ReadonlyMap<string, Setting>;
}

/** Returns null if the registry is off, or if its address is invalid. */
export function resolveSchemaRegistry(values: NodeConfigValues, context: Context): SchemaRegistryConfig | null {
  const { parser, listeners } = context;
  const text = values[REGISTRY_SETTING];
  if (!text) return null;
  const isPortOptional = text === "auto";
  const usual = String(listeners.takesFreePorts ? 0 : USUAL_PORT);
  const [address] = parser.items(REGISTRY_SETTING, [isPortOptional ? usual : text], parseAddress) ?? [];
  if (address === undefined) return null;
  const security = registrySecurity(values, context, address.host);
  const sasl = saslListenerOf(values, context);
  const isAuthenticated = listeners.clientListeners.some((listener) => authenticates(listener.security));
  const allowsAnonymous = !isAuthenticated || values["chronik.schema.registry.allow.anonymous"];
  const checksCertificates = security !== null && authenticates(security);

  const warn = (message: string) => parser.warnings.push(`the schema registry ${message}`);
  if (sasl !== null && security === null && !isLoopback(address.host)) {
    if (listeners.clientListeners.some(usesTls)) {
      const remedy = "remove this setting, or bind the registry to 127.0.0.1 behind a proxy that terminates TLS";
      parser.problem(
        SSL_SETTING,
        `clients use TLS, so their passwords must not cross the network without it; ${remedy}`,
      );
    } else warn(`receives passwords and tokens without encryption: set ${SSL_SETTING}=true`);
  }
  if (!allowsAnonymous && sasl === null && !checksCertificates) {
    warn("rejects all clients: set chronik.schema.registry.ssl=true and listener.name.registry.ssl.client.auth");
  }
  const isOpen = allowsAnonymous && security?.settings.get("ssl.client.auth") !== "required";
  if (isOpen && !isLoopback(address.host) && !values["authorizer.class.name"]) {
    warn("does not authenticate its clients: anyone who can reach its port can read, change and delete all schemas");
  }
  checkCertificateIsKept(security, sasl, context);
  for (const message of lockoutWarnings(security, listeners)) warn(message);
  return {
    address,
    isPortOptional,
    security,
    ...(security !== null && { follows: followedStores(security, values, context) }),
    saslListener: sasl,
    allowsAnonymous,
    ...(values[CONTEXTS_SETTING] && { ignoresContexts: true }),
  };
}

/**
 * Returns the TLS settings, whether or not the registry is on, or null for plain HTTP. By default, they are those of a
 * client listener with TLS, preferably the one whose users the registry accepts.
 *
 * @param host The registry's host. Default: all interfaces.
 */
export function registrySecurity(values: NodeConfigValues, context: Context, host = ""): ListenerSecurity | null {
  const { listeners, settings } = context;
  const isEnabled = values[SSL_SETTING];
  if (isEnabled !== null) return isEnabled ? listenerSecurity(REGISTRY_LISTENER, "SSL", settings) : null;
  const { clientListeners } = listeners;
  const takesCredentials = clientListeners.some(({ security }) => authenticates(security));
  if (!takesCredentials && clientListeners.some((each) => !usesTls(each) && isReachableFrom(each, host))) return null;
  const [source] = tlsSources(values, listeners);
  if (source === undefined) return null;
  const inherited = [...source.security.settings].filter(([name]) => name.startsWith("ssl."));
  const own = [...settings].filter(([name]) => name.startsWith("listener.name.registry."));
  const merged = new Map([...inherited.map(([name, value]) => [name, { value }] as const), ...own]);
  return listenerSecurity(REGISTRY_LISTENER, "SSL", merged);
}

/** Returns the client listeners with TLS, starting with the one that the registry prefers to inherit from. */
function tlsSources(values: NodeConfigValues, { clientListeners }: ListenerAddresses): readonly ClientListenerConfig[] {
  const encrypted = clientListeners.filter(usesTls);
  return [
    ...encrypted.filter(({ name }) => name === values[SASL_SETTING]?.toUpperCase()),
    ...encrypted.filter(({ security }) => security.protocol === "SASL_SSL"),
    ...encrypted.filter(({ security }) => authenticates(security)),
    ...encrypted,
  ];
}

/**
 * Returns the client listener that each store setting follows. A store that is not the registry's own follows a
 * listener that starts with the same one. For the truststore, one that verifies certificates is preferred, because that
 * is where an operator removes a CA.
 */
function followedStores(
  security: ListenerSecurity,
  values: NodeConfigValues,
  { listeners, settings }: Context,
): ReadonlyMap<string, string> {
  const follow = ({ contents, others }: Store, candidates: readonly ClientListenerConfig[]) => {
    if (contents.some((name) => settings.has(`listener.name.registry.${name}`))) return [];
    const source = candidates.find((each) =>
      contents.every((name) => each.security.settings.get(name) === security.settings.get(name)),
    );
    return source === undefined ? [] : [...contents, ...others].map((name) => [name, source.name] as const);
  };
  const sources = tlsSources(values, listeners);
  const verifying = sources.filter((each) => (each.security.settings.get("ssl.client.auth") || "none") !== "none");
  return new Map([...follow(KEYSTORE, sources), ...follow(TRUSTSTORE, [...verifying, ...sources])]);
}

/**
 * Returns the `name=value` override for one of several nodes on a host. With `auto`, only the first node has a
 * well-known port: the ports after 8081 are those of Kafka REST Proxy and Kafka Connect.
 *
 * @param shift The distance of the node's ports from those of the first node.
 */
export function registryOverride(first: SchemaRegistryConfig | null, shift: number): string {
  if (first === null) return `${REGISTRY_SETTING}=`;
  const { address, isPortOptional } = first;
  if (isPortOptional && shift === 0) return `${REGISTRY_SETTING}=auto`;
  const port = isPortOptional || address.port === 0 ? 0 : address.port + shift;
  return `${REGISTRY_SETTING}=${formatAddress({ host: address.host, port })}`;
}

function parseAddress(text: string): ParsedConfig<Address> {
  const [, host = LOOPBACK, port] = /^(?:(\[[0-9A-Fa-f:.%]+\]|[^:[\]/@]*):)?(\d+)$/.exec(text) ?? [];
  if (port === undefined || Number(port) > PORT_MAX) {
    return { ok: false, problem: `"${text}" is not host:port, a port, or auto` };
  }
  const plain = host === "localhost" ? LOOPBACK : host.replace(/^\[|\]$/g, "");
  return { ok: true, value: { host: plain, port: Number(port) } };
}

function authenticates({ protocol, settings }: ListenerSecurity): boolean {
  return protocol.startsWith("SASL_") || (protocol === "SSL" && (settings.get("ssl.client.auth") || "none") !== "none");
}

/** The registry adopts the users of a SASL listener by default, but must not drop their second factor by default. */
function checkCertificateIsKept(
  security: ListenerSecurity | null,
  sasl: string | null,
  { parser, listeners }: Context,
): void {
  const requiresCertificate = (each: ListenerSecurity | null) =>
    each?.protocol.endsWith("SSL") && each.settings.get("ssl.client.auth") === "required";
  const saslSecurity = listeners.clientListeners.find(({ name }) => name === sasl)?.security ?? null;
  if (!requiresCertificate(saslSecurity) || requiresCertificate(security)) return;
  const message =
    `the schema registry accepts the users of listener ${sasl} without the certificate that the listener requires: ` +
    `set ${security === null ? "chronik.schema.registry.ssl=true and " : ""}` +
    "listener.name.registry.ssl.client.auth=required";
  if (parser.textOf(SASL_SETTING) !== "") parser.warnings.push(message);
  else parser.problem(REGISTRY_SETTING, `${message}, or allow that with ${SASL_SETTING}=${sasl}`);
}

/** Returns the ways in which a client could be locked out of Kafka but not out of the registry. */
function lockoutWarnings(security: ListenerSecurity | null, { clientListeners }: ListenerAddresses): string[] {
  const warnings: string[] = [];
  if (security === null || !authenticates(security)) return warnings;
  const rulesOf = ({ settings }: ListenerSecurity) => settings.get("ssl.principal.mapping.rules") || "DEFAULT";
  const mapping = clientListeners.filter((each) => each.security.protocol === "SSL" && authenticates(each.security));
  if (mapping.length > 0 && mapping.every((each) => rulesOf(each.security) !== rulesOf(security))) {
    warnings.push(
      `maps certificates to other principals than listener ${mapping[0]!.name}, so a deny ACL can miss them: ` +
        "set listener.name.registry.ssl.principal.mapping.rules to the listener's rules",
    );
  }
  return warnings;
}

/** There is no default among several, because the users of an internal listener must not become valid elsewhere. */
function saslListenerOf(values: NodeConfigValues, { parser, listeners }: Context): string | null {
  const names = listeners.clientListeners
    .filter(({ security }) => security.protocol.startsWith("SASL_"))
    .map(({ name }) => name);
  const given = values[SASL_SETTING]?.toUpperCase();
  if (given ? names.includes(given) : names.length <= 1) return given || (names[0] ?? null);
  parser.problem(SASL_SETTING, `must name one of the SASL listeners (${names.join(", ") || "there are none"})`);
  return null;
}
