import { isIPv6 } from "node:net";
import type { ParsedConfig } from "@chronik/kafka-protocol/internal";

export type SecurityProtocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL";

/** A bind address or an advertised address. */
export interface Address {
  /** Empty means all interfaces. IPv6 addresses have no brackets. */
  readonly host: string;
  readonly port: number;
}

/** One item of `listeners` or `advertised.listeners`. */
export interface NamedAddress extends Address {
  readonly listener: string;
}

/** One item of `controller.quorum.voters`. */
export interface Voter extends Address {
  readonly nodeId: number;
}

/** Parses `name://host:port`. As in Kafka, the host may be empty, or an IPv6 address with or without brackets. */
export function parseNamedAddress(text: string): ParsedConfig<NamedAddress> {
  const [, listener, host, digits] = /^([A-Za-z0-9_.-]+):\/\/(\[[^[\]/]+\]|[^[\]/]*):(\d+)$/.exec(text) ?? [];
  const plainHost = withoutBrackets(host ?? "");
  if (listener !== undefined && isPort(digits, 0) && (!/[:[]/.test(host!) || isIPv6(plainHost))) {
    return { ok: true, value: { listener: listener.toUpperCase(), host: plainHost, port: Number(digits) } };
  }
  return { ok: false, problem: `"${text}" is not name://host:port` };
}

/** Parses `id@host:port`. Port 0 is invalid because other nodes connect to this address. */
export function parseVoter(text: string): ParsedConfig<Voter> {
  const [, id, host, digits] = /^(0|[1-9]\d{0,9})@(\[[0-9A-Fa-f:.%]+\]|[^:[\]/@]+):(\d+)$/.exec(text) ?? [];
  if (host !== undefined && isPort(digits, 1) && Number(id) <= NODE_ID_MAX) {
    return { ok: true, value: { nodeId: Number(id), host: withoutBrackets(host), port: Number(digits) } };
  }
  return { ok: false, problem: `"${text}" is not id@host:port` };
}

/** Parses `host:port`. Port 0 is invalid because the node connects to this address. */
export function parseServer(text: string): ParsedConfig<Address> {
  const [, host, digits] = /^(\[[0-9A-Fa-f:.%]+\]|[^:[\]/@]+):(\d+)$/.exec(text) ?? [];
  if (host !== undefined && isPort(digits, 1)) {
    return { ok: true, value: { host: withoutBrackets(host), port: Number(digits) } };
  }
  return { ok: false, problem: `"${text}" is not host:port` };
}

const NODE_ID_MAX = 2_147_483_647;
export const PORT_MAX = 65_535;

function isPort(digits: string | undefined, min: number): boolean {
  const port = Number(digits);
  return port >= min && port <= PORT_MAX;
}

/** One item of `listener.security.protocol.map`. */
export interface ListenerProtocol {
  readonly listener: string;
  readonly protocol: SecurityProtocol;
}

/** Parses `name:protocol`, where the protocol is one of Kafka's security protocols. */
export function parseListenerProtocol(text: string): ParsedConfig<ListenerProtocol> {
  const [, listener, name] = /^([A-Za-z0-9_.-]+):(\w+)$/.exec(text) ?? [];
  const protocol = SECURITY_PROTOCOLS.find((each) => each === name?.toUpperCase());
  if (protocol !== undefined) return { ok: true, value: { listener: listener!.toUpperCase(), protocol } };
  const known = SECURITY_PROTOCOLS.join(", ");
  return { ok: false, problem: `"${text}" is not name:protocol, where protocol is one of ${known}` };
}

export const SECURITY_PROTOCOLS: readonly SecurityProtocol[] = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

/** Validates a cluster id. Kafka's ids are UUIDs in base64url, but any word in that alphabet is accepted. */
export function parseClusterId(text: string): ParsedConfig<string> {
  if (/^[A-Za-z0-9_-]{1,64}$/.test(text)) return { ok: true, value: text };
  return { ok: false, problem: "must be 1 to 64 letters, digits, - and _" };
}

/** Formats `host:port`, with IPv6 addresses in brackets. */
export function formatAddress({ host, port }: Address): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Returns whether a bind host means all interfaces, in which case it cannot be advertised. */
export function isWildcard(host: string): boolean {
  return host === "" || host === "0.0.0.0" || host === "::";
}

export const LOOPBACK = "127.0.0.1";

/** Returns whether the host is reachable only from this machine. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || /^127(\.\d+){1,3}$/.test(host);
}

function withoutBrackets(host: string): string {
  return host.startsWith("[") ? host.slice(1, -1) : host;
}
