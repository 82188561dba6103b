import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { oneNodeOptions, startBroker } from "./nodejs/index.ts";

it("startBroker accepts folder as an alias of dataDir", async () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const broker = await startBroker({ folder: dataDir });
  await broker.stop();
  expect(readdirSync(dataDir)).toContain("meta.properties");
});

it("startBroker names the missing option if it gets no data directory", async () => {
  await expect(startBroker({})).rejects.toThrow("the option dataDir is missing");
});

it("oneNodeOptions accepts dataFolder as an alias of dataDir", () => {
  const ids = { clusterId: "cluster", directoryId: "directory", incarnation: "incarnation" };
  const options = oneNodeOptions({ ...ids, dataDir: "/data" });
  expect(options.dataFolder).toBe("/data");
  expect(oneNodeOptions({ ...ids, dataFolder: "/data" })).toEqual(options);
});
