import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ownIdentity } from "./process-identity.ts";
import { makeTemporaryDir } from "./temporary-dir.ts";

test("a process that exits without removing its directory leaves nothing behind", () => {
  const parent = mkdtempSync(join(tmpdir(), "temporary-"));
  const program = `
    import { readdirSync } from "node:fs";
    import { makeTemporaryDir } from ${JSON.stringify(new URL("temporary-dir.ts", import.meta.url).href)};
    const parent = process.argv[1];
    const before = process.listenerCount("exit");
    makeTemporaryDir(parent).remove();
    const listeners = process.listenerCount("exit") - before;
    makeTemporaryDir(parent);
    console.log(JSON.stringify({ listeners, directories: readdirSync(parent).length }));`;
  const args = ["--conditions=source", "--input-type=module", "--eval", program, parent];
  expect(JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" }))).toEqual({
    listeners: 0,
    directories: 1,
  });
  expect(readdirSync(parent)).toEqual([]);
  rmSync(parent, { recursive: true });
});

test("removes directories of killed processes, and keeps live and unrelated ones", () => {
  const parent = mkdtempSync(join(tmpdir(), "temporary-"));
  const kept = makeTemporaryDir(parent);
  const leave = (name: string, owner: object) => {
    mkdirSync(join(parent, name));
    writeFileSync(join(parent, name, "owner.json"), JSON.stringify(owner));
    return join(parent, name);
  };
  // No process has this id, because Linux ids end at 2^22.
  const dead = { ...ownIdentity(), pid: 2 ** 30 };
  const left = leave("chronik-data-left", dead);
  const unrelated = [leave("other", dead), leave("chronik-data-strange", {})];
  const next = makeTemporaryDir(parent);
  expect(existsSync(left)).toBe(false);
  for (const path of [...unrelated, kept.path, next.path]) expect(existsSync(path)).toBe(true);
  next.remove();
  expect(existsSync(next.path)).toBe(false);
  rmSync(parent, { recursive: true });
});
