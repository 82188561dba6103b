import { type Address, formatAddress, isWildcard, LOOPBACK } from "../../config/endpoint.ts";
import type { NodeConfig } from "../../config/node-config.ts";
import type { NodePorts } from "../../node/ready-message.ts";

/** The output of `--print json`, for test harnesses. */
export interface ReadyLine extends NodePorts {
  /** Null if there is no admin listener. */
  readonly adminUrl: string | null;
  readonly dataDir: string;
  /** @deprecated Use `dataDir`. */
  readonly dataFolder: string;
  readonly pid: number;
}

export function readyLine(ports: NodePorts, { adminListener, dataFolder }: NodeConfig, pid: number): string {
  const admin = adminListener && ports.admin && { host: adminListener.host, port: ports.admin };
  const adminUrl = admin ? `http://${formatAddress(fromHere(admin))}` : null;
  return `${JSON.stringify({ ...ports, adminUrl, dataDir: dataFolder, dataFolder, pid } satisfies ReadyLine)}\n`;
}

function fromHere({ host, port }: Address): Address {
  return { host: isWildcard(host) ? LOOPBACK : host, port };
}
