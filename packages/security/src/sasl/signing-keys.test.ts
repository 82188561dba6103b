import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { exportJWK, generateKeyPair } from "jose";
import { afterEach, beforeEach, expect, it } from "vitest";
import { SigningKeys } from "./signing-keys.ts";

const HOUR_MS = 3_600_000;
const find = (kid: string) => keys.find({ alg: "ES256", kid });
let directory: string;
let file: string;
let nowMs: number;
let keys: SigningKeys;
let warnings: string[];

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-keys-"));
  file = join(directory, "keys.json");
  nowMs = 1e6;
  warnings = [];
  keys = new SigningKeys({
    url: pathToFileURL(file),
    refreshMs: HOUR_MS,
    retry: { backoffMs: 100, backoffMsMax: 1000 },
    clock: { nowMs: () => nowMs, monotonicMs: () => nowMs },
    logger: { debug() {}, info() {}, warn: (message) => void warnings.push(message), error() {} },
  });
});

afterEach(() => rmSync(directory, { recursive: true }));

async function publish(...kids: string[]): Promise<void> {
  const { publicKey } = await generateKeyPair("ES256");
  const jwk = await exportJWK(publicKey);
  writeFileSync(file, JSON.stringify({ keys: kids.map((kid) => ({ ...jwk, kid })) }));
}

it("refetches for an unknown key id, but rate-limits that", async () => {
  await publish("old");
  await find("old");
  await publish("old", "new");
  await expect(find("new")).rejects.toThrow();
  nowMs += 10_000;
  await find("new");
});

it("keeps using stale keys for a day if fetching fails, then rejects all tokens", async () => {
  await publish("old");
  await find("old");
  rmSync(file);
  nowMs += HOUR_MS + 1;
  await find("old");
  await expect.poll(() => warnings.length).toBe(1);
  nowMs += 24 * HOUR_MS;
  await expect(find("old")).rejects.toMatchObject({ code: "KEYS_MISSING" });
});

it("notices the removal of a key that is in use, also if its id is reused, but not a failed fetch", async () => {
  await publish("a");
  const isRevoked = keys.watch(await find("a"));
  rmSync(file);
  nowMs += HOUR_MS + 1;
  expect(isRevoked()).toBe(false);
  await expect.poll(() => warnings.length).toBe(1);
  expect(isRevoked()).toBe(false);
  await publish("a");
  nowMs += HOUR_MS + 1;
  await expect.poll(isRevoked).toBe(true);
  expect(keys.watch(await find("a"))()).toBe(false);
});

it("backs off exponentially after a failed fetch", async () => {
  for (const pauseMs of [100, 200, 400, 800, 1000, 1000]) {
    await expect(find("a")).rejects.toMatchObject({ code: "KEYS_MISSING" });
    const { length } = warnings;
    nowMs += pauseMs - 1;
    await expect(find("a")).rejects.toMatchObject({ code: "KEYS_MISSING" });
    expect(warnings.length).toBe(length);
    nowMs += 1;
  }
  await publish("a");
  await find("a");
});
