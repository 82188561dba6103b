import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findChronik } from "../../../packages/chaos-cli/src/chronik-command.ts";
import { NodeProcess } from "../../../packages/chaos-cli/src/node-process.ts";

/** Starts this checkout's Chronik with the given `server.properties` text. Resolves when it serves clients. */
export async function startChronikNode(directory: string, properties: string): Promise<NodeProcess> {
  mkdirSync(directory, { recursive: true });
  const config = join(directory, "chronik.properties");
  writeFileSync(config, properties, { mode: 0o600 });
  const [program, ...args] = findChronik(undefined);
  const node = new NodeProcess({
    nodeId: 1,
    command: [program, ...args, "start", config, "--supervised", "--admin-port", "0"],
    logFile: join(directory, "chronik.log"),
  });
  await node.ready();
  return node;
}
