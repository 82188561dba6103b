import type { Address } from "@chronik/common";
import { systemErrorCode } from "@chronik/common";
import { type AddressPurpose, closeServers, openServers } from "../adapters/tcp-servers.ts";

/**
 * `localhost` needs the same port on two addresses, and a port that is free on the first may be taken on the second.
 */
const TRIES_MAX = 20;

/** A port that is reserved for a listener. */
export interface HeldPort {
  readonly port: number;
  /** Call just before listening. Resolves when the port is free. Idempotent. */
  release(): Promise<void>;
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
      const { servers, port } = await openServers(address, purpose, (socket) => socket.destroy());
      let held = servers;
      const release = async () => {
        const closing = held;
        held = [];
        await closeServers(closing);
      };
      if (address.port !== 0) await release();
      return { port, release };
    } catch (error) {
      const isTaken = systemErrorCode((error as Error).cause) === "EADDRINUSE";
      if (address.port !== 0 || !isTaken || tries === TRIES_MAX) throw error;
    }
  }
}
