/** @module-tag long */

import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { startNode } from "../src/embedded/start.ts";

const CHRONIK = fileURLToPath(new URL("../dist/chronik.js", import.meta.url));
const GUIDE = readFileSync(new URL("../../../docs/operations/schema-registry.md", import.meta.url), "utf8");
const [, BACK_UP = "", RESTORE = ""] = /### Restore the schemas.*?`(.*?)`.*?```sh(.*?)```/s.exec(GUIDE)!;
const DELETE = `chronik topics alter _schemas --config deletion.protection.enable=false
  chronik topics delete _schemas --yes`;

test("the documented restore fills an empty registry, and replaces no newer version", async () => {
  const node = await startNode({ memory: true, schemaRegistry: true });
  const cwd = mkdtempSync(join(tmpdir(), "chronik-restore-"));
  onTestFinished(() => node.close().then(() => rmSync(cwd, { recursive: true })));
  const prelude = `set -e; chronik() { "${process.execPath}" "${CHRONIK}" "$@" -b 127.0.0.1:${node.port}; }`;
  const run = async (...lines: string[]) =>
    (await promisify(execFile)("sh", ["-c", [prelude, ...lines].join("\n")], { cwd })).stdout;
  for (const type of ["int", "long"]) writeFileSync(join(cwd, `${type}.avsc`), `"${type}"`);

  await run("chronik schemas mode PAYMENT_MODE --set READONLY");
  await run("chronik schemas mode --set READWRITE", "chronik schemas register a int.avsc", BACK_UP, DELETE, RESTORE);
  expect(await run("chronik schemas show --id 1")).toContain('"int"');
  expect(await run("chronik schemas mode")).toContain("READONLY_OVERRIDE");
  expect(readFileSync(join(cwd, "restore.jsonl"), "utf8")).toContain("PAYMENT_MODE");

  await run(DELETE, "chronik schemas register a long.avsc");
  await expect(run(RESTORE)).rejects.toMatchObject({ stderr: expect.stringContaining("Nothing was restored") });
  expect(await run("chronik schemas show a 1")).toContain('"long"');
});
