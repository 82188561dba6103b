import type { Output } from "@chronik/cli";
import { formatAddress } from "@chronik/common";
import type { NodeConfig } from "../../config/node-config.ts";
import type { StartFlags } from "../flags.ts";
import { validateConfig } from "./validate-config.ts";

export interface CheckFlags extends StartFlags {
  readonly json?: true;
}

/** `chronik config check`. Returns 0 if `chronik start` would accept the configuration. */
export async function checkConfig(flags: CheckFlags, output: Output): Promise<number> {
  const { config, problems, warnings } = await validateConfig(flags);
  const valid = problems.length === 0;
  if (flags.json) output.json({ valid, problems, warnings });
  else {
    for (const problem of problems) output.line(`problem: ${problem}`);
    for (const warning of warnings) output.line(`warning: ${warning}`);
    output.line(valid ? `The configuration is valid: ${summaryOf(config!)}.` : "The configuration is invalid.");
  }
  return valid ? 0 : 1;
}

function summaryOf({ nodeId, clientListeners, dataDir }: NodeConfig): string {
  const listeners = clientListeners.map(({ name, advertised }) => `${name}://${formatAddress(advertised)}`);
  return `node ${nodeId}, advertised listeners ${listeners.join(", ")}, data directory ${dataDir}`;
}
