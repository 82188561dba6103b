import { formatAddress, isWildcard, LOOPBACK } from "@chronik/common";
import type { NodeConfig } from "../config/node-config.ts";

/** Returns the URL of the admin listener and its console for clients on this host, or null if it is disabled. */
export function adminUrlOf({ adminListener, access }: NodeConfig, port: number | null): string | null {
  if (adminListener === null || !port) return null;
  const host = isWildcard(adminListener.host) ? LOOPBACK : adminListener.host;
  return `${access.adminSecurity === null ? "http" : "https"}://${formatAddress({ host, port })}`;
}
