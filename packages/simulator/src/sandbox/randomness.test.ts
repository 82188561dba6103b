import crypto from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { installSandbox } from "./install.ts";
import { runProcess } from "./testing/run-process.ts";

const resultOf = async <Result>(main: () => Result, seed = 1) => (await runProcess(main, seed)).result;

const SOURCES: Record<string, () => unknown> = {
  "Math.random": () => Math.random(),
  randomBytes: () => crypto.randomBytes(16),
  "randomBytes with a callback": () => promisify(crypto.randomBytes)(16),
  randomFillSync: () => new Uint8Array(crypto.randomFillSync(new ArrayBuffer(16) as never)),
  randomFill: () => promisify(crypto.randomFill)(Buffer.alloc(16)),
  randomInt: () => crypto.randomInt(2 ** 47),
  "randomInt with a callback": () => promisify<number, number, number>(crypto.randomInt)(5, 2 ** 47),
  randomUUID: () => crypto.randomUUID(),
  getRandomValues: () => crypto.getRandomValues(new Uint32Array(4)),
  "webcrypto.getRandomValues": () => globalThis.crypto.getRandomValues(new BigInt64Array(2)),
  "webcrypto.randomUUID": () => globalThis.crypto.randomUUID(),
};
if ("randomUUIDv7" in crypto) SOURCES.randomUUIDv7 = () => Reflect.get(crypto, "randomUUIDv7")();

/** How `uuid` draws its bytes. `nanoid` does the same with a pool that it allocates on demand. */
const POOLING_MODULE = `
  const pool = new Uint8Array(256);
  let position = pool.length;
  module.exports = () => {
    if (position > pool.length - 16) {
      require("node:crypto").randomFillSync(pool);
      position = 0;
    }
    return pool.slice(position, (position += 16));
  };`;

function installPackage(name: string, source: string): () => unknown {
  const root = mkdtempSync(join(tmpdir(), "chronik-package-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  mkdirSync(join(root, "node_modules", name), { recursive: true });
  writeFileSync(join(root, "node_modules", name, "index.js"), source);
  return createRequire(join(root, "index.js"))(name);
}

describe("randomness in a simulated process", () => {
  it.each(Object.entries(SOURCES))("derives %s from the seed", async (_name, draw) => {
    const first = await resultOf(draw);
    expect(await resultOf(draw)).toEqual(first);
    expect(await resultOf(draw, 2)).not.toEqual(first);
    expect(await draw()).not.toEqual(await draw());
  });

  it("fills only the requested elements", async () => {
    const array = new Uint32Array(6);
    await resultOf(() => crypto.randomFillSync(array.subarray(1), 1, 2));
    expect([...array].map((value) => value > 0)).toEqual([false, false, true, true, false, false]);
  });

  it("draws integers from the whole range", async () => {
    const values = await resultOf(() => Array.from({ length: 100 }, () => crypto.randomInt(-1, 2)));
    expect(new Set(values)).toEqual(new Set([-1, 0, 1]));
  });

  it.each([
    [() => crypto.randomBytes(-1), "ERR_OUT_OF_RANGE"],
    [() => crypto.randomInt(3, 3), "ERR_OUT_OF_RANGE"],
    [() => crypto.randomFillSync("text" as never), "ERR_INVALID_ARG_TYPE"],
  ])("rejects invalid arguments as Node.js does (%#)", async (draw, code) => {
    expect((await runProcess<unknown>(draw)).exit).toMatchObject({ kind: "threw", error: { code } });
  });

  it.each([
    ["crypto.generateKeyPairSync", () => crypto.generateKeyPairSync("ed25519")],
    ["crypto.subtle.generateKey", () => crypto.subtle.generateKey({ name: "AES-GCM", length: 128 }, true, ["encrypt"])],
    ["ecdh.generateKeys", () => crypto.createECDH("prime256v1").generateKeys()],
  ])("rejects %s by name", async (name, generate) => {
    await expect(runProcess<unknown>(generate)).rejects.toThrow(`process test-1 called ${name}()`);
  });

  it("does not share a package's pool of random bytes with earlier runs or other code", async () => {
    const draw = installPackage("uuid", POOLING_MODULE);
    installSandbox();
    draw();
    const first = await resultOf(draw);
    expect(await resultOf(draw)).toEqual(first);
    const outside = draw();
    expect(await resultOf(draw)).toEqual(first);
    expect(draw()).not.toEqual(outside);
  });

  it("is unaffected by a package that draws numbers only in some runs", async () => {
    const draw = installPackage("@ids/cached", "let id; module.exports = () => (id ??= Math.random());");
    const main = () => [draw(), Math.random(), crypto.randomUUID()];
    expect(await resultOf(main)).toEqual(await resultOf(main));
  });

  it("calls a test's mock", async () => {
    installSandbox();
    vi.spyOn(Math, "random").mockReturnValue(0.25);
    vi.stubGlobal("fetch", async () => "stubbed");
    expect(await resultOf(async () => [Math.random(), await fetch("http://127.0.0.1:1")])).toEqual([0.25, "stubbed"]);
  });

  it("leaves other buffers alone", async () => {
    expect(await resultOf(() => crypto.randomFillSync(Buffer.alloc(256)))).toHaveLength(256);
  });
});
