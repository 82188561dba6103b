import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeMetaProperties } from "@chronik/broker/internal";
import { afterEach, beforeEach, expect, it } from "vitest";
import { loadConfig } from "../../config/load.ts";
import { findClusterId, nodeOverrides } from "./layout.ts";

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "chronik-layout-"));
});
afterEach(() => rmSync(dataDir, { recursive: true }));

const layout = () => ({ nodeIds: [1, 2, 3], basePort: 9092, dataDir });

it("gives each node its own ports and directory, with replication factor 3 and min.insync.replicas 2", () => {
  const overrides = nodeOverrides(layout(), 2, "c");
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: "/" });
  expect(config).toMatchObject({
    nodeId: 2,
    clusterId: "c",
    dataDir: join(dataDir, "node-2"),
    raftListener: { host: "127.0.0.1", port: 9193 },
    adminListener: { host: "127.0.0.1", port: 9293 },
    clientListeners: [{ bind: { host: "localhost", port: 9093 }, advertised: { host: "127.0.0.1", port: 9093 } }],
    broker: { voters: [1, 2, 3], replicationFactorDefault: 3, topicDefaults: { minInsyncReplicas: 2 } },
  });
  expect(config.voters.get(3)).toEqual({ host: "127.0.0.1", port: 9194 });
});

it("reuses the cluster id from any remaining data directory", () => {
  const drawn = findClusterId(layout());
  expect(drawn).toMatch(/^[\w-]{22}$/);
  mkdirSync(join(dataDir, "node-2"));
  writeMetaProperties(join(dataDir, "node-2"), { clusterId: "kept", nodeId: 2, directoryId: "d" });
  expect(findClusterId(layout())).toBe("kept");
});
