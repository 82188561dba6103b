import { setTimeout as sleep } from "node:timers/promises";
import { type Address, systemErrorCode } from "@chronik/common";
import { type AddressPurpose, closeServers, openServers } from "./tcp-servers.ts";

/**
 * `localhost` needs the same port on two addresses, and a port that is free on the first may be taken on the second.
 */
const TRIES_MAX = 20;
const KEEP_RETRY_MS = 2;
/** A stopping node closes its ports well within this many retries. */
const KEEP_RETRIES_MAX = 30_000;

/** A port that is reserved for a listener. */
export interface HeldPort {
  readonly port: number;
  /** Call just before listening. Resolves when the port is free. Idempotent. */
  release(): Promise<void>;
}

/** The ports that are already reserved for a node's listeners. */
export interface HeldPorts {
  readonly raft?: HeldPort | undefined;
  /** For the first client listener. */
  readonly client?: HeldPort;
  readonly registry?: HeldPort | undefined;
}

/**
 * Checks that an address can be bound. An ephemeral port (port 0) stays bound until it is released, so that no other
 * process takes it. A fixed port is released immediately, because clients that already know it handle a refused
 * connection better than a dropped one.
 *
 * @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound.
 */
export async function holdPort(address: Address, purpose: AddressPurpose): Promise<HeldPort> {
  for (let tries = 1; ; tries++) {
    try {
      const held = await bind(address, purpose);
      if (address.port !== 0) await held.release();
      return held;
    } catch (error) {
      if (address.port !== 0 || !isTaken(error) || tries === TRIES_MAX) throw error;
    }
  }
}

/** Checks that an address can be bound, releases it, and returns its port. */
export async function probeAddress(address: Address, purpose: AddressPurpose): Promise<number> {
  const { port, release } = await bind(address, purpose);
  await release();
  return port;
}

/** Binds the port of a stopping node as soon as the node closes it, so that it is still available at restart. */
export async function keepPort(address: Address): Promise<HeldPort> {
  for (let retries = 0; ; retries++) {
    try {
      return await bind(address, { what: "stopped node", setting: "port" });
    } catch (error) {
      if (!isTaken(error) || retries === KEEP_RETRIES_MAX) throw error;
    }
    await sleep(KEEP_RETRY_MS);
  }
}

/** Incoming connections are closed immediately. */
async function bind(address: Address, purpose: AddressPurpose): Promise<HeldPort> {
  const { servers, port } = await openServers(address, purpose, (socket) => socket.destroy());
  const open = [...servers];
  return { port, release: () => closeServers(open.splice(0)) };
}

function isTaken(error: unknown): boolean {
  return systemErrorCode((error as Error).cause) === "EADDRINUSE";
}
