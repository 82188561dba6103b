import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { directoryDriver } from "./directory-driver.ts";

it("reads ranges, and lists keys in pages in the order of S3", async () => {
  const root = mkdtempSync(join(tmpdir(), "chronik-store-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const driver = directoryDriver(join(root, "new"));
  const { signal } = new AbortController();
  const keys = ["a-b", "a/b", "a/c/d", "b"];
  for (const key of keys) await driver.put(key, { chunks: [Uint8Array.of(1, 2), Uint8Array.of(3)] }, signal);
  expect(await driver.list("", { after: "", limit: 10 }, signal)).toEqual(keys);
  expect(await driver.list("", { after: "a/b", limit: 1 }, signal)).toEqual(["a/c/d"]);
  expect(await driver.list("", { after: "", limit: Infinity, isShallow: true }, signal)).toEqual(["a-b", "a/b", "b"]);
  expect([...(await driver.get("b", { position: 1, size: 5 }, signal))!]).toEqual([2, 3]);
  for (const _ of [1, 2]) await driver.delete("b", null, signal);
  expect(await driver.get("b", null, signal)).toBeNull();
});

it("reports a directory in place of an object as a permanent error", async () => {
  const root = mkdtempSync(join(tmpdir(), "chronik-store-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const driver = directoryDriver(root);
  const { signal } = new AbortController();
  await driver.put("a/b", { chunks: [] }, signal);
  await expect(driver.get("a", { position: 0, size: 1 }, signal)).rejects.toMatchObject({ isPermanent: true });
});
