/** @module-tag long */

import fs, { readdirSync, rmSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { expect, it, vi } from "vitest";
import { at, copy, reset, run, useTemporaryRoot } from "../../test/journal-directories.ts";
import { openJournalDir } from "./journal-dir.ts";

useTemporaryRoot();

const STEPS = ["renameSync", "symlinkSync", "unlinkSync", "rmSync", "rmdirSync", "fsyncSync"] as const;

/** Runs `work`, and then `check` on each state of the directory `live` that a kill could have left. */
async function afterEachStep(work: () => Promise<unknown>, check: () => Promise<void>): Promise<void> {
  let count = 0;
  const spies = STEPS.map((name) => {
    const original = fs[name] as (...args: unknown[]) => void;
    return vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      copy("live", `step-${count++}`);
      original(...args);
    });
  });
  syncBuiltinESMExports();
  try {
    await work();
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
  expect(count).toBeGreaterThan(5);
  for (let step = 0; step < count; step++) {
    rmSync(at("live"), { recursive: true });
    copy(`step-${step}`, "live");
    await check();
  }
}

it("never accepts the old journal after an interrupted reset", { timeout: 120_000 }, async () => {
  await run("live/data", "live/a");
  copy("live/a", "journal");
  rmSync(at("live/a"), { recursive: true });
  let hasBegun = false;
  await afterEachStep(
    () => reset("live/data"),
    async () => {
      copy("journal", "live/a");
      const outcome = await run("live/data", "live/a").catch((error: Error) => error.message);
      if (outcome === 2 && !hasBegun) return;
      hasBegun = true;
      expect(`${outcome}`).toMatch(/reset .* was interrupted|contains its own journal/);
      if (/interrupted/.test(`${outcome}`)) {
        await expect(run("live/data", null)).rejects.toThrow(/was interrupted/);
        await reset("live/data");
      }
      expect(await run("live/data", null)).toBe(2);
    },
  );
});

it.each([
  [null, "live/a"],
  ["live/a", "live/b"],
  ["live/a", null],
])("starts after an interrupted move from %s to %s", { timeout: 120_000 }, async (from, to) => {
  await run("live/data", from);
  await afterEachStep(
    async () => (await openJournalDir(at("live/data"), to && at(`${to}/node-1`)))?.release(),
    async () => {
      expect(await run("live/data", to)).toBe(2);
      if (to !== null) expect(readdirSync(at(to))).toEqual(["node-1"]);
    },
  );
});

it("keeps both journals if two nodes move them to one directory at the same time", async () => {
  for (const name of ["one", "two"]) await run(name, null);
  const { renameSync } = fs;
  // The other node has copied its journal, and renames it just before this one does.
  const spy = vi.spyOn(fs, "renameSync").mockImplementation((from, to) => {
    if (to === at("a/node-1")) copy("two/journal", "a/node-1");
    renameSync(from, to);
  });
  syncBuiltinESMExports();
  await expect(
    run("one", "a").finally(() => {
      spy.mockRestore();
      syncBuiltinESMExports();
    }),
  ).rejects.toThrow(/cannot be kept/);
  expect([await run("one", null), await run("two", null)]).toEqual([2, 2]);
});
