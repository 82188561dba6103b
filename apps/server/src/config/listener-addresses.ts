import { isIP } from "node:net";
import { hostname } from "node:os";
import type { NodeConfigValues } from "@chronik/broker/internal";
import {
  type Address,
  formatAddress,
  isLoopback,
  isWildcard,
  type ListenerProtocol,
  LOOPBACK,
  type NamedAddress,
  parseListenerProtocol,
  parseNamedAddress,
  SECURITY_PROTOCOLS,
  type SecurityProtocol,
  type Setting,
  type Voter,
} from "@chronik/common";
import { nearestName } from "@chronik/diagnostics";
import { type ListenerSecurity, listenerSecurity } from "@chronik/security";
import type { SettingsParser } from "./parse-settings.ts";

/** A client listener with its bind address and advertised address. */
export interface ClientListenerConfig {
  readonly name: string;
  readonly bind: Address;
  /** Another port on which the listener accepts connections. */
  readonly secondPort?: number;
  /** Port 0 stands for the port that the listener is bound to. */
  readonly advertised: Address;
  readonly security: ListenerSecurity;
}

/** A controller listener that the node adds because `listeners` omits it. */
export interface ImplicitController {
  readonly name: string;
  /** Whether `controller.quorum.voters` or `advertised.listeners` gives its address to other nodes. */
  readonly isAdvertised: boolean;
}

export interface ListenerAddresses {
  readonly implicitController: ImplicitController | null;
  readonly controllerName: string;
  readonly clientListeners: readonly ClientListenerConfig[];
  readonly raft: Address;
  readonly raftSecurity: ListenerSecurity;
  /** The address advertised to other nodes. Port 0 stands for the port that the listener is bound to. */
  readonly raftAdvertised: Address;
  /** The configuration mentions no other nodes, so `raft` is bound to loopback. */
  readonly raftIsPrivate: boolean;
  /** All client listeners use port 0, so the other listeners also default to ephemeral ports. */
  readonly takesFreePorts: boolean;
}

/** Resolves the addresses and security of all listeners. On error, reports to the parser and returns undefined. */
export function resolveListeners(
  values: NodeConfigValues,
  context: {
    parser: SettingsParser;
    ownVoter: Voter | undefined;
    raftPortFlag: number | undefined;
    raftPortDefault: number;
    hasOthers: boolean;
    /** All explicit settings, by name. */
    settings: ReadonlyMap<string, Setting>;
  },
): ListenerAddresses | undefined {
  const { parser } = context;
  const controller = controllerName(values, parser);
  const listeners = parser.items("listeners", values.listeners, parseNamedAddress);
  if (controller === undefined || listeners === undefined) return undefined;
  if (!listeners.some(({ listener }) => listener === controller)) reportUnmatchedName(controller, listeners, parser);
  const protocols = listenerProtocols(values, listeners, { parser, controller });
  if (protocols === undefined || !checkListeners(listeners, protocols, parser)) return undefined;
  const securityOf = (name: string) => listenerSecurity(name, protocols.get(name) ?? "PLAINTEXT", context.settings);

  const clients = listeners.filter(({ listener }) => listener !== controller);
  if (clients.length === 0) {
    parser.problem("listeners", "has no client listener; add one, e.g. PLAINTEXT://localhost:9092");
    return undefined;
  }
  const advertised = advertisedAddresses(values, clients, { parser, controller });
  if (advertised === undefined) return undefined;
  const own = listeners.find(({ listener }) => listener === controller);
  const { ownVoter, hasOthers } = context;
  const takesFreePorts = clients.every(({ port }) => port === 0);
  const raftPort = context.raftPortFlag ?? ownVoter?.port ?? (takesFreePorts ? 0 : context.raftPortDefault);
  const raftGiven = own ?? advertised.get(controller);
  const hosts = [...clients, ...(ownVoter === undefined ? [] : [ownVoter])].map(({ host }) => host);
  const raftIsPrivate = raftGiven === undefined && !hasOthers && hosts.every(isLoopback);
  const raft = own ?? { host: raftIsPrivate ? LOOPBACK : "0.0.0.0", port: raftPort };
  if (context.raftPortFlag !== undefined && clients.some((client) => conflictsWith(client, raft))) {
    parser.problems.push(`--raft-port: a client listener also has port ${raft.port}; choose another port`);
  }
  const isAdvertised = ownVoter !== undefined || advertised.has(controller);
  return {
    implicitController: own === undefined ? { name: controller, isAdvertised } : null,
    controllerName: controller,
    clientListeners: clients.map(({ listener, host, port }) => ({
      name: listener,
      bind: { host, port },
      advertised: advertised.get(listener) ?? { host: advertisableHost(host), port },
      security: securityOf(listener),
    })),
    raft: { host: raft.host, port: raft.port },
    raftSecurity: securityOf(controller),
    raftIsPrivate,
    takesFreePorts,
    raftAdvertised: ownVoter ?? advertised.get(controller) ?? { host: advertisableHost(raft.host), port: raft.port },
  };
}

function controllerName(values: NodeConfigValues, parser: SettingsParser): string | undefined {
  const [name, ...others] = values["controller.listener.names"];
  if (name !== undefined && others.length === 0) return name.toUpperCase();
  parser.problem("controller.listener.names", "must name exactly one listener");
  return undefined;
}

/** With a misspelled name, the listener that was meant for nodes would serve clients, often without authentication. */
function reportUnmatchedName(controller: string, clients: readonly NamedAddress[], parser: SettingsParser): void {
  const setting = "controller.listener.names";
  const names = clients.map(({ listener }) => listener);
  const meant = names.find((name) => name === "CONTROLLER") ?? nearestName(controller, names);
  if (meant !== undefined) {
    parser.warnings.push(
      `${setting}=${controller} matches no entry of listeners, so ${meant} serves clients; if it is meant for ` +
        `nodes, set ${setting}=${meant}`,
    );
  } else if (parser.isSet(setting)) {
    parser.warning(setting, `matches no entry of listeners (${names.join(", ")}); add ${controller}://<host>:<port>`);
  }
}

function checkListeners(
  listeners: readonly NamedAddress[],
  protocols: ReadonlyMap<string, SecurityProtocol>,
  parser: SettingsParser,
): boolean {
  const before = parser.problems.length;
  for (const { listener } of listeners) {
    if (protocols.has(listener)) continue;
    const advice = `add ${listener}:PLAINTEXT to listener.security.protocol.map`;
    parser.problem("listeners", `${listener} has no protocol; ${advice}`);
  }
  const names = listeners.map(({ listener }) => listener);
  const twice = names.find((name, index) => names.indexOf(name) < index);
  if (twice !== undefined) parser.problem("listeners", `${twice} is listed twice`);
  const taken = listeners.find((each, index) => listeners.slice(0, index).some((other) => conflictsWith(each, other)));
  if (taken !== undefined) parser.problem("listeners", `port ${taken.port} is listed twice`);
  return parser.problems.length === before;
}

/**
 * Returns the protocol of each listener. Unless the map overrides it, a listener named after a protocol uses that
 * protocol, and the controller listener uses PLAINTEXT.
 */
function listenerProtocols(
  values: NodeConfigValues,
  listeners: readonly NamedAddress[],
  { parser, controller }: { parser: SettingsParser; controller: string },
): ReadonlyMap<string, SecurityProtocol> | undefined {
  const name = "listener.security.protocol.map";
  const given = parser.items(name, values[name], parseListenerProtocol);
  if (given === undefined) return undefined;
  for (const problem of protocolMapProblems(given, [...listeners.map(({ listener }) => listener), controller])) {
    parser.problem(name, problem);
  }
  const protocols = new Map<string, SecurityProtocol>(SECURITY_PROTOCOLS.map((protocol) => [protocol, protocol]));
  if (!parser.isSet(name) && !protocols.has(controller)) protocols.set(controller, "PLAINTEXT");
  for (const { listener, protocol } of given) protocols.set(listener, protocol);
  return protocols;
}

/** Finds entries that ask for TLS or SASL but would be ignored, because they are contradicted or misspelled. */
function protocolMapProblems(entries: readonly ListenerProtocol[], listeners: readonly string[]): string[] {
  const unmapped = listeners.filter((name) => !entries.some(({ listener }) => listener === name));
  return entries.flatMap(({ listener, protocol }, index) => {
    const other = entries.slice(0, index).find((each) => each.listener === listener && each.protocol !== protocol);
    if (other !== undefined) return [`${listener} is mapped to both ${other.protocol} and ${protocol}; remove one`];
    if (protocol === "PLAINTEXT" || listener === protocol || listeners.includes(listener)) return [];
    const meant = nearestName(listener, unmapped);
    return meant === undefined ? [] : [`there is no listener ${listener}; did you mean ${meant}:${protocol}?`];
  });
}

/** Two listeners can share a port if one has an IPv4 address and the other an IPv6 address (KIP-797). */
function conflictsWith(one: Address, other: Address): boolean {
  if (one.port !== other.port || one.port === 0) return false;
  const families = [one, other].map(({ host }) => (isWildcard(host) ? 0 : isIP(host)));
  return !(families.includes(4) && families.includes(6));
}

function advertisedAddresses(
  values: NodeConfigValues,
  clients: readonly NamedAddress[],
  context: { parser: SettingsParser; controller: string },
): Map<string, Address> | undefined {
  const { parser, controller } = context;
  const given = parser.items("advertised.listeners", values["advertised.listeners"] ?? [], parseNamedAddress);
  if (given === undefined) return undefined;
  const before = parser.problems.length;
  const addresses = new Map<string, Address>();
  for (const { listener, host, port } of given) {
    if (listener !== controller && !clients.some((client) => client.listener === listener)) {
      parser.problem("advertised.listeners", `${listener} is not among the listeners`);
    } else if (host !== "" && isWildcard(host)) {
      parser.problem(
        "advertised.listeners",
        `${listener === controller ? "other nodes" : "clients"} cannot connect to ` +
          `${formatAddress({ host, port })}; name a host`,
      );
    }
    addresses.set(listener, { host: advertisableHost(host), port });
  }
  return parser.problems.length === before ? addresses : undefined;
}

/** A wildcard address cannot be advertised, so the machine's host name is used instead. */
function advertisableHost(host: string): string {
  return isWildcard(host) ? hostname() : host;
}
