import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ownIdentity } from "./process-identity.ts";
import { makeTemporaryDir } from "./temporary-dir.ts";

test("a process that exits without removing its directory leaves nothing behind", () => {
  const parent = mkdtempSync(join(tmpdir(), "temporary-"));
  // Other test files may have left directories too.
  const listeners = () => process.listeners("exit").filter(({ name }) => name === "removeKept");
  const [forgotten, removed] = [makeTemporaryDir(parent), makeTemporaryDir(parent)];
  removed.remove();
  expect(existsSync(forgotten.path)).toBe(true);
  expect(listeners()).toHaveLength(1);
  (listeners()[0] as () => void)();
  expect(readdirSync(parent)).toEqual([]);
  forgotten.remove();
  expect(listeners()).toEqual([]);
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
