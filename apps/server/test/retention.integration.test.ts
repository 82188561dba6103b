/** @module-tag long */

import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { errorCodes } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

let cwd: string;
let chronik: ChronikProcess | undefined;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-retention-"));
});
afterEach(async () => {
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  rmSync(cwd, { recursive: true });
});

it("deletes expired records from disk, and they stay deleted after kill -9", async () => {
  const base = await findBasePort();
  const start = async () => {
    const settings = ["log.retention.ms=500", "log.retention.check.interval.ms=100"];
    const overrides = settings.flatMap((setting) => ["--override", setting]);
    const ports = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
    chronik = new ChronikProcess(["start", ...ports, "--data", join(cwd, "data"), ...overrides], { cwd });
    await chronik.prints("startup 7/7");
  };
  const segments = () => readdirSync(join(cwd, "data", "old-0")).filter((name) => name.endsWith(".log"));
  const client = new KafkaClient(base);
  await start();
  await eventually("a leader", () => client.findTopic("old"));
  // Its timestamp is the Unix epoch.
  expect(await client.produce("old", "gone")).toBe(errorCodes.NONE);
  await eventually("the deletion", async () => (await client.consume("old")) === errorCodes.OFFSET_OUT_OF_RANGE);
  await eventually("its segment to be deleted", async () => segments().join() === "00000000000000000001.log");
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  await start();
  await eventually("a leader", () => client.findTopic("old"));
  expect(await client.consume("old")).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
});
