import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { targetsOf } from "./move.ts";

function fileWith(text: string, encoding: BufferEncoding = "utf8"): string {
  const directory = mkdtempSync(join(tmpdir(), "move-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "plan.json");
  writeFileSync(file, text, encoding);
  return file;
}

const TARGET = { topic: "orders", partition: 0, replicas: [1, 2] };

it("reads a reassignment file that PowerShell wrote as UTF-16", async () => {
  const file = fileWith(`\ufeff${JSON.stringify({ partitions: [TARGET] })}\r\n`, "utf16le");
  expect(await targetsOf(undefined, undefined, { file })).toEqual([TARGET]);
});

it("names the invalid entry of a reassignment file", async () => {
  const file = fileWith(JSON.stringify({ partitions: [TARGET, { ...TARGET, partition: "1" }] }));
  await expect(targetsOf(undefined, undefined, { file })).rejects.toThrow("has an invalid entry 2");
});
