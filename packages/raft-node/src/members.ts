import { isIPv4, isIPv6 } from "node:net";
import { addressOf, type Configuration, isVoter, membersOf } from "@chronik/raft-core";
import { show } from "./checks.ts";

/** A node's name: an integer, or up to 64 letters, digits, dots, dashes and underscores. `1` and `"1"` are the same. */
export type NodeId = number | string;

/** A node with one data directory. While a directory is being replaced, two members have the same id. */
export interface Peer {
  readonly id: NodeId;
  readonly storage: number;
  readonly address: string;
  /** Whether the node never votes. */
  readonly isReadReplica?: boolean;
}

/** What a member tells the others about itself, such as the address of its HTTP API. */
export type Metadata = Readonly<Record<string, string | number | boolean>>;

export interface Member extends Peer {
  readonly isVoter: boolean;
}

/** The member's address in the Raft configuration, which also carries its id and its kind. */
export function recordedAddress({ id, address, isReadReplica }: Peer): string {
  return `${id}@${address}${isReadReplica ? "@replica" : ""}`;
}

export function membersIn(configuration: Configuration): Member[] {
  return membersOf(configuration).map((storage) => {
    const [id, address, kind] = addressOf(configuration, storage)!.split("@") as [string, string, string?];
    const isReadReplica = kind === "replica";
    return { id: nodeIdOf(id), storage, address, isReadReplica, isVoter: isVoter(configuration, storage) };
  });
}

export function compareIds(one: NodeId, other: NodeId): number {
  if (typeof one !== typeof other) return typeof one === "number" ? -1 : 1;
  return one < other ? -1 : one > other ? 1 : 0;
}

/**
 * Returns the canonical form of an id: a number if it is written like one.
 *
 * @throws TypeError
 */
export function nodeIdOf(id: NodeId): NodeId {
  const isValid = typeof id === "string" ? /^[\w.-]{1,64}$/.test(id) : Number.isSafeInteger(id) && id >= 0;
  if (!isValid) {
    throw new TypeError(`a node id must be an integer from 0, or up to 64 letters, digits and "._-", not ${show(id)}`);
  }
  return /^(0|[1-9]\d{0,14})$/.test(String(id)) ? Number(id) : String(id);
}

/** @throws TypeError unless the address is `host:port`. An IPv6 host is in brackets. */
export function parseAddress(address: string, name: string): { host: string; port: number } {
  const match = typeof address === "string" ? /^(?:\[([\da-f:.]+)\]|([\w.-]{1,253})):(\d{1,5})$/i.exec(address) : null;
  if (match === null || (match[1] !== undefined && !isIPv6(match[1]))) {
    const example = name === "listen" ? '"127.0.0.1:7000", or "0.0.0.0:7000" for all interfaces' : '"10.0.0.1:7000"';
    throw new TypeError(`${name} must be "host:port", such as ${example}, not ${show(address)}`);
  }
  const port = Number(match[3]);
  if (port < 1 || port > 65_535) throw new TypeError(`${name} must have a port from 1 to 65535, not ${show(address)}`);
  return { host: match[1] ?? match[2]!, port };
}

/** @throws TypeError unless other nodes could connect to the address. */
export function checkReachable(address: string, name: string): void {
  const { host } = parseAddress(address, name);
  if (host !== "0.0.0.0" && host !== "::") return;
  throw new TypeError(`${name} must be one that other nodes can reach, not ${address}; put that in listen`);
}

export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || (isIPv4(host) && host.startsWith("127."));
}
