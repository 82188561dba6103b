import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bundle } from "@chronik/testkit/readme-example";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { EntryLog } from "./entry-log.ts";
import { openLog } from "./open-log.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "chronik-log-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

async function textsOf(log: EntryLog, from?: number): Promise<string[]> {
  const texts: string[] = [];
  for await (const { offset, bytes } of log.read(from)) texts.push(`${offset} ${new TextDecoder().decode(bytes)}`);
  return texts;
}

describe("openLog", () => {
  it("creates directories, keeps entries in call order, and preserves them across a close", async () => {
    const path = join(directory, "a/b");
    const log = await openLog(path);
    expect(await textsOf(log)).toEqual([]);
    const large = "x".repeat(300_000);
    const entries = ["first", Uint8Array.of(50), "", large, "last"];
    expect(await Promise.all(entries.map((entry) => log.append(entry)))).toEqual([0, 1, 2, 3, 4]);
    await log.close();
    const again = await openLog(path);
    expect([again.startOffset, again.endOffset]).toEqual([0, 5]);
    expect(await textsOf(again)).toEqual(["0 first", "1 2", "2 ", `3 ${large}`, "4 last"]);
    expect(await textsOf(again, 4)).toEqual(["4 last"]);
    await again.close();
  });

  it("deletes from the start", async () => {
    const log = await openLog(directory);
    for (const entry of ["a", "b", "c"]) await log.append(entry);
    await log.deleteBefore(2);
    expect(log.startOffset).toBe(2);
    expect(await textsOf(log)).toEqual(["2 c"]);
    await expect(textsOf(log, 1)).rejects.toMatchObject({ code: "offsetOutOfRange" });
    await log.close();
  });

  it("keeps acknowledged entries and releases the lock when the process is killed", async () => {
    const program = join(directory, "killed.mjs");
    await bundle(fileURLToPath(new URL("../../test/killed-writer.ts", import.meta.url)), program);
    const run = () => execFileSync(process.execPath, [program, directory], { stdio: "pipe" });
    expect(run).toThrow(expect.objectContaining({ signal: "SIGKILL" }));
    const log = await openLog(directory);
    expect(await textsOf(log)).toEqual(["0 a", "1 b"]);
    await log.close();
  });

  it("rejects a directory that is in use or belongs to a broker, with advice", async () => {
    const log = await openLog(directory);
    await expect(openLog(directory)).rejects.toMatchObject({
      code: "folderInUse",
      message: `${directory} is in use by process ${process.pid}: close the log there, or choose another directory`,
    });
    await log.close();
    await (await openLog(directory)).close();
    const broker = join(directory, "broker");
    mkdirSync(broker);
    writeFileSync(join(broker, "meta.properties"), "");
    await expect(openLog(broker)).rejects.toMatchObject({ code: "folderInUse" });
    expect(readdirSync(broker)).toEqual(["meta.properties"]);
  });

  it("rejects every call once closed, and can be closed twice", async () => {
    const log = await openLog(directory);
    await log.append("a");
    await log.close();
    await log.close();
    await expect(log.append("b")).rejects.toMatchObject({ code: "closed" });
    await expect(textsOf(log)).rejects.toMatchObject({ code: "closed" });
    await expect(log.deleteBefore(1)).rejects.toMatchObject({ code: "closed" });
  });
});
