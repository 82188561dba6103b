import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { AdoptedMetadata } from "@chronik/broker/recovery";
import { nodeDisk, nodeTimers as timers } from "@chronik/wal/node";
import { expect, it, onTestFinished } from "vitest";
import { loadConfig } from "../config/load.ts";
import { withAdminToken, withClusterSecret } from "./generated-secrets.ts";
import { withInheritedAcls } from "./inherited-acls.ts";

const READ_ORDERS = {
  resourceType: 2,
  resourceName: "orders",
  patternType: 3,
  principal: "User:alice",
  host: "*",
  operation: 3,
  permissionType: 3,
};

it.each([
  { settings: [], isSecured: true },
  { settings: ["authorizer.class.name="], isSecured: false },
])("with $settings, imported ACLs secure the other ports: $isSecured", async ({ settings, isSecured }) => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-acls-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const metadata = new AdoptedMetadata({ nodeId: 1, directoryId: "directory", incarnation: "incarnation" });
  expect(metadata.addAcl(READ_ORDERS)).toBeNull();
  await promisify(metadata.write.bind(metadata))({ disk: nodeDisk, dataDir, defer: setImmediate, timers });

  const overrides = [`log.dirs=${dataDir}`, ...settings];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: dataDir });
  const { access } = withAdminToken(withClusterSecret(withInheritedAcls(config, nodeDisk), nodeDisk), {});
  expect([access.clusterSecrets.length > 0, access.generatedToken !== undefined]).toEqual([isSecured, isSecured]);
});
