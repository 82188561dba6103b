/** @module-tag repository */

import { execFile } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { bundle } from "@chronik/testkit/readme-example";
import { expect, test } from "vitest";
import { freePorts } from "../free-ports.ts";
import { temporaryDirectory } from "./rig.ts";

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));

test("the guide shows the example, and what it prints in two runs", { timeout: 120_000 }, async () => {
  const guide = readFileSync(pathOf("../../../../docs/libraries/replicated-sqlite.md"), "utf8");
  const example = pathOf("../../examples/sqlite.ts");
  expect(guide).toContain(readFileSync(example, "utf8"));
  const cwd = temporaryDirectory();
  const program = join(cwd, "example.mjs");
  await bundle(example, program);
  const ports = await freePorts(4);
  const code = readFileSync(program, "utf8").replace(/127\.0\.0\.1:700(\d)/g, (_, id) => `127.0.0.1:${ports[id]}`);
  writeFileSync(program, code);
  const run = async (): Promise<string> =>
    `$ node sqlite.mts\n${(await promisify(execFile)(process.execPath, [program], { cwd })).stdout}`;
  expect(guide).toContain(`${await run()}${await run()}\`\`\``);
});
