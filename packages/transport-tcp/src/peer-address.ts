import { checkInteger, checkNodeId, checkObject, mismatch } from "./arguments.ts";

/** Where a node listens for its peers. */
export interface PeerAddress {
  readonly host: string;
  readonly port: number;
}

/**
 * Returns a copy of a caller's address. As in `node:net`, the port may be a string of digits.
 *
 * @throws {@link TransportError} `invalidOptions`.
 */
export function copyAddress(address: PeerAddress, name: string, portMin = 0): PeerAddress {
  checkObject(address, name);
  const { host, port: given } = address;
  if (typeof host !== "string") throw mismatch(`${name}.host`, "a string", host);
  const port = typeof given === "string" && /^\d+$/.test(given) ? Number(given) : given;
  checkInteger(port, `${name}.port`, portMin, 65_535);
  return { host, port };
}

/** @throws {@link TransportError} `invalidOptions`. */
export function copyPeers(peers: ReadonlyMap<number, PeerAddress>): Map<number, PeerAddress> {
  const copy = new Map<number, PeerAddress>();
  for (const [node, given] of entriesByNode(peers, "peers")) {
    const address = copyAddress(given, `peers.get(${node})`, 1);
    if (address.host === "") throw mismatch(`peers.get(${node}).host`, "a host name or an IP address", address.host);
    copy.set(node, address);
  }
  return copy;
}

/** @throws {@link TransportError} `invalidOptions` unless `map` holds pairs of a node id and a value. */
export function entriesByNode<Value>(map: ReadonlyMap<number, Value>, name: string): [number, Value][] {
  const entries = typeof map?.[Symbol.iterator] === "function" ? [...map] : null;
  if (entries === null || !entries.every(Array.isArray)) {
    throw mismatch(name, "a Map with node ids as keys", map, "create it with new Map([[id, value], …])");
  }
  for (const [node] of entries) checkNodeId(node, `a key of ${name}`);
  return entries;
}
