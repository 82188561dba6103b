import { chmodSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { directoryDriver } from "./directory-driver.ts";

it.skipIf(process.platform === "win32")(
  "creates a private directory, and keeps an existing mode (skipped on Windows)",
  async () => {
    const parent = mkdtempSync(join(tmpdir(), "chronik-store-mode-"));
    onTestFinished(() => rmSync(parent, { recursive: true }));
    const root = join(parent, "backup");
    const modeAfterPut = async () => {
      await directoryDriver(root).put("a/b", { chunks: [] }, new AbortController().signal);
      return statSync(root).mode & 0o777;
    };
    expect(await modeAfterPut()).toBe(0o700);
    chmodSync(root, 0o750);
    expect(await modeAfterPut()).toBe(0o750);
  },
);
