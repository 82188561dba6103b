import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Cluster } from "./cluster.ts";

it("Cluster.prepare accepts folder as an alias of directory", async () => {
  const parent = mkdtempSync(join(tmpdir(), "chronik-chaos-"));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, "cluster");
  await Cluster.prepare({ chronik: ["chronik"], folder, basePort: 20_000, signal: new AbortController().signal });
  expect(existsSync(folder)).toBe(true);
});
