import { readFileSync } from "node:fs";
import os from "node:os";
import { type Address, isLoopback, isWildcard, ServerError } from "@chronik/common";
import type { ListenerAddresses } from "./listener-addresses.ts";

/**
 * Returns whether the address reaches this node's own Raft listener. DNS is not queried, so a name that only DNS knows
 * for this machine is recognized only if the node advertises it.
 */
export function isOwnAddress({ host, port }: Address, { raft, raftAdvertised }: ListenerAddresses): boolean {
  const name = host.toLowerCase();
  if (port === raftAdvertised.port && name === raftAdvertised.host.toLowerCase()) return true;
  if (port !== raft.port) return false;
  if (name === raft.host.toLowerCase()) return true;
  return isWildcard(raft.host) ? isThisMachine(name) : isLoopback(raft.host) && isLoopback(name);
}

function isThisMachine(name: string): boolean {
  if (isLoopback(name) || name === os.hostname().toLowerCase()) return true;
  const own = interfaceAddresses();
  return [name, ...addressesOf(name, hostsFile())].some((address) => isLoopback(address) || own.includes(address));
}

/** @throws ServerError. Without the addresses, a node could take itself for another one and wait to join it forever. */
function interfaceAddresses(): string[] {
  try {
    return Object.values(os.networkInterfaces()).flatMap((each) => each?.map(({ address }) => address) ?? []);
  } catch (cause) {
    const message =
      "controller.quorum.bootstrap.servers: cannot list this machine's addresses to find this node among the servers " +
      `(${(cause as Error).message}). Under systemd, add AF_NETLINK to RestrictAddressFamilies; otherwise give the ` +
      "controller listener a host in listeners";
    throw new ServerError("INVALID_CONFIGURATION", message, { cause });
  }
}

/** Looks up a name in the text of a hosts file. Kubernetes writes a pod's fully qualified name there. */
export function addressesOf(name: string, hosts: string): string[] {
  const lines = hosts.split("\n").map((line) => line.replace(/#.*/, "").trim().toLowerCase().split(/\s+/));
  return lines.flatMap(([address, ...names]) => (names.includes(name) ? [address!] : []));
}

function hostsFile(): string {
  try {
    return readFileSync("/etc/hosts", "utf8");
  } catch {
    // Not every system has a hosts file.
    return "";
  }
}
