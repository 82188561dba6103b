import { chmodSync, mkdtempSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { startNode } from "../embedded/start.ts";

it.skipIf(process.platform === "win32")(
  "creates private data and journal directories, and keeps existing modes (skipped on Windows)",
  async () => {
    const root = mkdtempSync(join(tmpdir(), "chronik-modes-"));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const dataDir = join(root, "data");
    const directories = [dataDir, join(root, "journals", "node-1")];
    const modesAfterStart = async () => {
      const node = await startNode({ dataDir, configs: { "journal.dir": join(root, "journals") } });
      await node.close();
      return directories.map((path) => statSync(path).mode & 0o777);
    };
    expect(await modesAfterStart()).toEqual([0o700, 0o700]);
    for (const path of directories) chmodSync(path, 0o750);
    expect(await modesAfterStart()).toEqual([0o750, 0o750]);
  },
);
