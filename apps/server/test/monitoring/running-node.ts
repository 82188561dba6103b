import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Logger, Metric } from "@chronik/broker";
import { loadConfig } from "../../src/config/load.ts";
import { ChronikNode } from "../../src/node/chronik-node.ts";
import type { NodePorts } from "../../src/node/ready-message.ts";

const SILENT: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Returns the metrics of a freshly started node. */
export function metricsOfRunningNode(): Promise<readonly Metric[]> {
  return withRunningNode(async (node) => node.telemetry.sources().flatMap(({ metrics }) => metrics));
}

/** Starts a node, and stops it once `use` has settled. */
export async function withRunningNode<Result>(
  use: (node: ChronikNode, ports: NodePorts) => Promise<Result>,
): Promise<Result> {
  const workingDir = mkdtempSync(join(tmpdir(), "chronik-monitoring-"));
  const overrides = ["listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0", "chronik.admin.port=0"];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir });
  const fail = (error: Error) => {
    throw error;
  };
  const node = new ChronikNode({
    config,
    logger: SILENT,
    onFatal: fail,
  });
  try {
    return await use(node, (await node.start())!);
  } finally {
    await node.stop();
    rmSync(workingDir, { recursive: true });
  }
}
