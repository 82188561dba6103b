import type { NodeConfig } from "../../config/node-config.ts";
import { withDeprecatedFields } from "../../deprecated.ts";
import { adminUrlOf } from "../../node/admin-url.ts";
import type { NodePorts } from "../../node/ready-message.ts";

/** The output of `--print json`, for test harnesses. */
export interface ReadyLine extends NodePorts {
  /** Null if there is no admin listener. */
  readonly adminUrl: string | null;
  readonly dataDir: string;
  readonly pid: number;
}

export function readyLine(ports: NodePorts, config: NodeConfig, pid: number): string {
  const line: ReadyLine = { ...ports, adminUrl: adminUrlOf(config, ports.admin), dataDir: config.dataDir, pid };
  return `${JSON.stringify(withDeprecatedFields(line))}\n`;
}
