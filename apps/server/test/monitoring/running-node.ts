import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Logger, Metric } from "@chronik/broker";
import { loadConfig } from "../../src/config/load.ts";
import { ChronikNode } from "../../src/node/chronik-node.ts";

const SILENT: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };

/** Returns the metrics of a freshly started node. */
export async function metricsOfRunningNode(): Promise<readonly Metric[]> {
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
    await node.start();
    return node.telemetry.sources().flatMap(({ metrics }) => metrics);
  } finally {
    await node.stop();
    rmSync(workingDir, { recursive: true });
  }
}
