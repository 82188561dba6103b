import { createHash } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { errorCodes } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

let cwd: string;
let chronik: ChronikProcess | undefined;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-compression-"));
});
afterEach(async () => {
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  rmSync(cwd, { recursive: true });
});

it("the built server validates large compressed batches on a thread and rejects corrupt ones", async () => {
  const base = await findBasePort();
  const ports = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  chronik = new ChronikProcess(["start", ...ports, "--data", join(cwd, "data")], { cwd });
  await chronik.prints("startup 7/7");
  const client = new KafkaClient(base);
  await eventually("a leader", () => client.findTopic("t"));
  const values = Array.from({ length: 2000 }, (_, at) => createHash("sha1").update(`${at}`).digest("hex"));
  const records = values.map((value) => ({ key: null, value }));
  expect(await client.produceAll("t", records, (plain) => gzipSync(plain))).toBe(errorCodes.NONE);
  const broken = (plain: Uint8Array) => gzipSync(plain).fill(7, 20_000, 20_100);
  expect(await client.produceAll("t", records, broken)).toBe(errorCodes.INVALID_RECORD);
  expect(chronik.stdout).not.toContain("a decompression thread failed");
});
