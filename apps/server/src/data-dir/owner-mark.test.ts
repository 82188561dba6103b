/** @module-tag long */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ServerError } from "@chronik/common";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { OwnerMark, type OwnerMarkOptions } from "./owner-mark.ts";
import { ownIdentity } from "./process-identity.ts";

let directory: string;
let lost: ServerError[];
const held: OwnerMark[] = [];
const children: ChildProcess[] = [];
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-owner-"));
  lost = [];
});
afterEach(async () => {
  for (const child of children.splice(0)) child.kill("SIGKILL");
  for (const mark of held.splice(0)) await mark.release();
  rmSync(directory, { recursive: true });
});

const WAIT = { timeout: 60_000 };
const ELSEWHERE = { ...ownIdentity(), kernel: "elsewhere", host: "host-b" };

async function acquire(options: Partial<OwnerMarkOptions> = {}, path = directory): Promise<OwnerMark> {
  const defaults = { isExclusive: false, onLost: (error: ServerError) => lost.push(error), onWait: () => {} };
  const mark = await OwnerMark.acquire(path, { ...defaults, ...options });
  held.push(mark);
  return mark;
}

const marks = () => readdirSync(directory).filter((name) => name.startsWith(".owner"));

/**
 * Starts a process that owns the directory and writes to it until it loses ownership. By default it appears to run on
 * another machine.
 */
async function ownElsewhere(kernel = "elsewhere"): Promise<ChildProcess> {
  const module = (name: string) => JSON.stringify(new URL(name, import.meta.url).pathname);
  const script = `import { OwnerMark } from ${module("./owner-mark.ts")};
    import { ownIdentity } from ${module("./process-identity.ts")};
    import { makeNodeDisk } from ${module("../../../../packages/wal/src/nodejs/internal.ts")};
    const own = ownIdentity();
    const identity = { ...own, kernel: ${JSON.stringify(kernel)} || own.kernel };
    const mark = await OwnerMark.acquire(process.argv[1], { isExclusive: false, onLost: () => {}, onWait: () => {}, identity });
    const file = makeNodeDisk(() => mark.requireHeld()).open(process.argv[1] + "/records", "create");
    process.on("SIGUSR2", () => {
      console.log("stalls");
      process.kill(process.pid, "SIGSTOP");
    });
    console.log("owns it");
    setInterval(() => file.write([Buffer.from("x")], file.size()), 5);`;
  const child = spawn(process.execPath, ["--conditions=source", "--input-type=module", "-e", script, directory], {
    stdio: ["ignore", "pipe", "pipe"],
  });
  children.push(child);
  await once(child.stdout, "data", { signal: AbortSignal.timeout(WAIT.timeout) });
  return child;
}

describe("a contender", () => {
  it("on another machine fails while the owner is alive, without disturbing it", async () => {
    const owner = await acquire();
    await expect(acquire({ identity: ELSEWHERE })).rejects.toThrow(`in use by process ${process.pid} on `);
    expect(marks()).toEqual([".owner.1"]);
    expect(() => owner.requireHeld()).not.toThrow();
    await owner.release();
    held.length = 0;
    await acquire({ identity: ELSEWHERE, onWait: expect.unreachable });
  });

  it("on another machine takes over from a stalled owner, which notices before its next write", {
    tags: "long",
  }, async () => {
    const owner = await ownElsewhere();
    // The owner stops itself, because a SIGSTOP from here could arrive between its check and its write.
    owner.kill("SIGUSR2");
    await once(owner.stdout!, "data");
    const { size } = statSync(join(directory, "records"));
    const waits: string[] = [];
    await acquire({ onWait: (message) => waits.push(message) });
    expect(waits).toEqual([
      expect.stringMatching(/was last used on .*: this node takes it over if it is not used for 4 s$/),
    ]);
    const errors: Buffer[] = [];
    owner.stderr!.on("data", (bytes) => errors.push(bytes));
    owner.kill("SIGCONT");
    await once(owner, "close");
    expect(Buffer.concat(errors).toString()).toContain("is in use by process");
    expect(readFileSync(join(directory, "records"))).toHaveLength(size);
    expect(lost).toEqual([]);
  });

  it("on the same machine as a killed owner does not wait", async () => {
    const owner = await ownElsewhere("");
    await expect(acquire()).rejects.toThrow(`is in use by process ${owner.pid};`);
    owner.kill("SIGKILL");
    await once(owner, "exit");
    await acquire({ onWait: expect.unreachable });
    expect(marks()).toEqual([".owner.2"]);
  });

  it("acquires a copy of a directory that is in use", async () => {
    await acquire();
    const copy = join(directory, "copy");
    cpSync(join(directory, ".owner.1"), join(copy, ".owner.1"));
    await acquire({ isExclusive: true }, copy);
    expect(readdirSync(copy)).toEqual([".owner.2"]);
  });
});

describe("an owner whose file was deleted", () => {
  it("recreates it if no other process can have the directory", { tags: "long" }, async () => {
    const owner = await acquire({ isExclusive: true });
    rmSync(join(directory, ".owner.1"));
    await vi.waitUntil(() => marks().length > 0, WAIT);
    // Outlasts the lease that the owner had before the deletion.
    await sleep(1500);
    expect(() => owner.requireHeld()).not.toThrow();
    expect([marks(), lost]).toEqual([[".owner.1"], []]);
  });

  it("otherwise gives up the directory and reports that once", { tags: "long" }, async () => {
    const owner = await acquire();
    rmSync(join(directory, ".owner.1"));
    await vi.waitUntil(() => lost.length > 0, WAIT);
    expect(lost).toEqual([expect.objectContaining({ code: "FOLDER_NOT_USABLE" })]);
    expect(() => owner.requireHeld()).toThrow(/\.owner\.1 was removed/);
    expect(lost).toHaveLength(1);
  });
});
