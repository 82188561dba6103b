import { AsyncLocalStorage } from "node:async_hooks";
import crypto from "node:crypto";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { describe, expect, it } from "vitest";
import { runProcess } from "./testing/run-process.ts";

const TEXT = Buffer.from("order ".repeat(20_000));
/** The smallest valid WebAssembly module. */
const WASM = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
const wasm = Reflect.get(globalThis, "WebAssembly");
const { subtle } = crypto.webcrypto;

describe("compression in a simulated process", () => {
  const pairs = [
    ["gzip", "gunzip"],
    ["deflateRaw", "inflateRaw"],
    ["brotliCompress", "brotliDecompress"],
    ["zstdCompress", "zstdDecompress"],
  ].filter(([name]) => name! in zlib);

  it.each(pairs)("runs %s and %s in simulated time", async (...names) => {
    const [compress, decompress] = names.map((name) => promisify(Reflect.get(zlib, name)));
    const { result, endMs } = await runProcess(async () => decompress!(await compress!(TEXT)));
    expect(TEXT.equals(result)).toBe(true);
    expect(endMs).toBeGreaterThan(0);
    expect(endMs).toBeLessThan(5);
    expect(TEXT.equals(await decompress!(await compress!(TEXT)))).toBe(true);
  });

  it("supports streams and synchronous calls", async () => {
    const { result } = await runProcess(() =>
      buffer(Readable.from([zlib.gzipSync(TEXT), zlib.gzipSync(TEXT)]).pipe(zlib.createGunzip())),
    );
    expect(result?.equals(Buffer.concat([TEXT, TEXT]))).toBe(true);
  });

  it("reports corrupt input", async () => {
    const { exit } = await runProcess(() => promisify(zlib.gunzip)(TEXT));
    expect(exit).toMatchObject({ kind: "threw", error: { code: "Z_DATA_ERROR" } });
  });
});

describe("cryptography in a simulated process", () => {
  const hmac = { name: "HMAC", hash: "SHA-256" };
  const operations: Record<string, () => Promise<unknown>> = {
    pbkdf2: () => promisify(crypto.pbkdf2)("secret", "salt", 100, 16, "sha256"),
    scrypt: () => promisify<string, string, number, object, Buffer>(crypto.scrypt)("secret", "salt", 16, { N: 16 }),
    hkdf: () => promisify(crypto.hkdf)("sha256", "secret", "salt", "info", 16),
    "subtle.digest": () => subtle.digest("SHA-256", TEXT),
    "subtle.sign": async () => subtle.sign(hmac, await subtle.importKey("raw", WASM, hmac, false, ["sign"]), TEXT),
  };

  it.each(Object.entries(operations))("runs %s in simulated time", async (_name, operation) => {
    const { result, endMs } = await runProcess(operation);
    expect(result).toEqual(await operation());
    expect(endMs).toBe(0.1);
  });

  it("completes jobs in the order of their start, in the caller's context", async () => {
    const storage = new AsyncLocalStorage<number>();
    const order: unknown[] = [];
    await runProcess(() => {
      for (const rounds of [20_000, 1]) {
        storage.run(rounds, () => crypto.pbkdf2("a", "b", rounds, 8, "sha256", () => order.push(storage.getStore())));
      }
    });
    expect(order).toEqual([20_000, 1]);
  });

  it("supports synchronous calls", async () => {
    const derive = () => crypto.pbkdf2Sync("secret", "salt", 1, 16, "sha256");
    expect((await runProcess(derive)).result).toEqual(derive());
  });

  it("reports a failed job", async () => {
    const { exit } = await runProcess(async () => {
      const key = await subtle.importKey("raw", new Uint8Array(16), "AES-GCM", false, ["decrypt"]);
      await subtle.decrypt({ name: "AES-GCM", iv: new Uint8Array(12) }, key, new Uint8Array(32));
    });
    expect(exit).toMatchObject({ kind: "threw", error: { name: "OperationError" } });
  });
});

describe("WebAssembly in a simulated process", () => {
  it("compiles and instantiates modules", async () => {
    const { result } = await runProcess(async () => [
      await wasm.instantiate(await wasm.compile(WASM)),
      await wasm.instantiate(WASM),
    ]);
    const instance = expect.any(wasm.Instance);
    expect(result).toEqual([instance, { module: expect.any(wasm.Module), instance }]);
  });

  it("rejects an invalid module", async () => {
    const { result } = await runProcess(() => wasm.compile(TEXT).catch((error: Error) => error.name));
    expect(result).toBe("CompileError");
  });
});
