import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, findBasePort } from "./chronik-process.ts";
import { Browser } from "./console/browser.ts";

let cwd: string;
let chronik: ChronikProcess | undefined;

beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-console-"));
});
afterEach(async () => {
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  rmSync(cwd, { recursive: true });
});

it("a new node serves the console, and shuts down while a browser is connected", async () => {
  const base = await findBasePort();
  const ports = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  chronik = new ChronikProcess(["start", ...ports, "--data", join(cwd, "data"), "--topic", "orders:3"], { cwd });
  await chronik.prints("created topic orders");
  const browser = new Browser(`http://127.0.0.1:${base + 200}`);

  const isBuilt = existsSync(new URL("../dist/console/index.html", import.meta.url));
  const page = await browser.fetch("/");
  expect([page.status, (await page.text()).slice(0, 15)]).toEqual(
    isBuilt ? [200, "<!doctype html>"] : [404, "this installati"],
  );
  expect(await browser.open()).toMatchObject({
    version: expect.stringMatching(/^\d+\.\d+\.\d+/),
    principal: "User:ANONYMOUS",
  });
  expect((await browser.get("/api/overview")).body).toMatchObject({ topicCount: 1, partitions: { total: 3 } });
  const record = { key: "a", value: "1" };
  const { partition, offset } = (await browser.send("POST", "/api/topics/orders/records", record)).body;
  expect((await browser.get("/api/topics/orders/records")).body.records).toMatchObject([{ partition, offset }]);

  const following = await browser.fetch("/api/topics/orders/follow");
  expect(following.status).toBe(200);
  const rest = following.text().catch(() => "");
  chronik.signal("SIGTERM");
  expect(await chronik.exited()).toBe(0);
  await rest;
});
