import { closeSync, fstatSync, mkdirSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { SocketLock } from "./socket-lock.ts";

const inUse = (): Error => new Error("in use");

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-lock-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

test("a mistake is not reported as a file system without sockets", async () => {
  await expect(SocketLock.acquire(join(directory, "missing"), inUse)).rejects.toMatchObject({ code: "ENOENT" });
  await expect(SocketLock.acquire(undefined as never, inUse)).rejects.toThrow("directory must be a path");
  await expect(SocketLock.acquire(directory, undefined as never)).rejects.toThrow("inUse must be a function");
});

test.runIf(process.platform === "linux")("a second release does not close another file", async () => {
  const long = join(directory, "x".repeat(100));
  mkdirSync(long);
  const lock = await SocketLock.acquire(long, inUse);
  await lock!.release();
  const other = openSync(long, "r");
  await lock!.release();
  expect(fstatSync(other).isDirectory()).toBe(true);
  closeSync(other);
});
