import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { findChronik } from "./chronik-command.ts";
import { findFreePorts, isFree } from "./free-ports.ts";
import { waitFor } from "./wait-for.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chaos-test-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

describe("findChronik", () => {
  const nowhere = { checkout: "/nowhere/chronik.js", path: "/nowhere:" };

  it("runs a script with this Node.js, and any other program directly", () => {
    writeFileSync(join(directory, "chronik.js"), "");
    writeFileSync(join(directory, "chronik"), "");
    expect(findChronik(join(directory, "chronik.js"))).toEqual([process.execPath, join(directory, "chronik.js")]);
    expect(findChronik(join(directory, "chronik"))).toEqual([join(directory, "chronik")]);
  });

  it("prefers the checkout's build to PATH", () => {
    writeFileSync(join(directory, "chronik"), "");
    chmodSync(join(directory, "chronik"), 0o755);
    const path = `/nowhere:${directory}`;
    expect(findChronik(undefined, { ...nowhere, path })).toEqual([join(directory, "chronik")]);
    const checkout = join(directory, "chronik.js");
    writeFileSync(checkout, "");
    expect(findChronik(undefined, { checkout, path })).toEqual([process.execPath, checkout]);
  });

  it("explains what to do if there is no command", () => {
    expect(() => findChronik(undefined, nowhere)).toThrow("install @chronik/server, or specify it with --chronik");
    expect(() => findChronik("/nowhere/x")).toThrow("/nowhere/x does not exist: specify the path");
  });
});

describe("findFreePorts", () => {
  it("finds consecutive free ports below the ephemeral range", async () => {
    const base = await findFreePorts(9);
    expect(base + 9).toBeLessThan(32_768);
    for (let port = base; port < base + 9; port++) expect(await isFree(port)).toBe(true);
  });

  it("detects a port that is in use", async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    expect(await isFree((server.address() as { port: number }).port)).toBe(false);
    server.close();
  });
});

describe("waitFor", () => {
  const what = "the moon";

  it("polls through errors until there is a result", async () => {
    let attempts = 0;
    const result = await waitFor({ what, timeoutMs: 5000 }, async () => {
      attempts++;
      if (attempts === 1) throw new Error("not yet");
      return attempts === 3 ? "full" : undefined;
    });
    expect([result, attempts]).toEqual(["full", 3]);
  });

  it("reports what it waited for and the last error", async () => {
    const fail = () => Promise.reject(new Error("ECONNREFUSED"));
    await expect(waitFor({ what, timeoutMs: 0 }, fail)).rejects.toThrow(
      "timed out after 0 s waiting for the moon (ECONNREFUSED)",
    );
    await expect(waitFor({ what, timeoutMs: 0 }, async () => undefined)).rejects.toThrow(/the moon$/);
  });

  it("can be aborted", async () => {
    const abort = new AbortController();
    const waiting = waitFor({ what, timeoutMs: 60_000, signal: abort.signal }, async () => undefined);
    abort.abort(new Error("interrupted by SIGINT"));
    await expect(waiting).rejects.toThrow("interrupted by SIGINT");
  });
});
