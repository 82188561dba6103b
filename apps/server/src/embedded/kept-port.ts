import { setTimeout as delay } from "node:timers/promises";
import type { Address } from "@chronik/common";
import { systemErrorCode } from "@chronik/common";
import { closeServers, openServers } from "../adapters/tcp-servers.ts";
import type { HeldPort } from "../node/held-port.ts";

const RETRY_MS = 2;
/** A stopping node closes its ports well within this many retries. */
const RETRIES_MAX = 30_000;

/**
 * Binds the port of a stopping node as soon as the node closes it, so that it is still available at restart. Incoming
 * connections are closed immediately.
 */
export async function keepPort(address: Address): Promise<HeldPort> {
  for (let retries = 0; ; retries++) {
    try {
      const purpose = { what: "stopped node", setting: "port" };
      const { servers, port } = await openServers(address, purpose, (socket) => socket.destroy());
      return { port, release: () => closeServers(servers) };
    } catch (error) {
      const isTaken = systemErrorCode((error as Error).cause) === "EADDRINUSE";
      if (!isTaken || retries === RETRIES_MAX) throw error;
    }
    await delay(RETRY_MS);
  }
}
