import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { chooseRegistry } from "./cluster-registry.ts";

it("is on by default, unless the topic _schemas was written while it was off", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-registry-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const lines: string[] = [];
  const isOn = (flag: { schemaRegistry?: boolean } = {}) => {
    const flags = { override: [], logFormat: "text", logLevel: "info", ...flag } as const;
    const choice = chooseRegistry({ nodeIds: [1, 2, 3], basePort: 9092, dataDir }, flags, []);
    choice.commit((line) => lines.push(line));
    return choice.first !== null;
  };
  expect([isOn(), isOn({ schemaRegistry: false })]).toEqual([true, false]);
  mkdirSync(join(dataDir, "node-2", "_schemas-0"), { recursive: true });
  expect([isOn(), isOn({ schemaRegistry: true }), isOn()]).toEqual([false, true, true]);
  expect(lines).toEqual([expect.stringContaining("another registry may own the topic _schemas")]);
});
