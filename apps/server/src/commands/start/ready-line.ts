import { type Address, formatAddress, isWildcard, LOOPBACK } from "@chronik/common";
import type { NodeConfig } from "../../config/node-config.ts";
import { withDeprecatedFields } from "../../deprecated.ts";
import type { NodePorts } from "../../node/ready-message.ts";

/** The output of `--print json`, for test harnesses. */
export interface ReadyLine extends NodePorts {
  /** Null if there is no admin listener. */
  readonly adminUrl: string | null;
  readonly dataDir: string;
  readonly pid: number;
}

export function readyLine(ports: NodePorts, { adminListener, dataDir }: NodeConfig, pid: number): string {
  const admin = adminListener && ports.admin && { host: adminListener.host, port: ports.admin };
  const adminUrl = admin ? `http://${formatAddress(localAddressOf(admin))}` : null;
  const line: ReadyLine = { ...ports, adminUrl, dataDir, pid };
  return `${JSON.stringify(withDeprecatedFields(line))}\n`;
}

function localAddressOf({ host, port }: Address): Address {
  return { host: isWildcard(host) ? LOOPBACK : host, port };
}
