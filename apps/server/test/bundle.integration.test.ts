/** The unit tests run the sources. These tests check that building does not change what the sources do. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { errorCodes } from "@chronik/kafka-protocol";
import { allApis } from "@chronik/kafka-protocol/internal";
import { expect, expectTypeOf, onTestFinished, test } from "vitest";
import type { KafkaControls } from "../src/index.ts";
import { ChronikProcess } from "./chronik-process.ts";

const DIST = fileURLToPath(new URL("../dist", import.meta.url));

const filesEndingIn = (ending: string) => readdirSync(DIST).filter((name) => name.endsWith(ending));
const read = (name: string) => readFileSync(join(DIST, name), "utf8");

test("the built command tells curly quotes from question marks", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "chronik-bundle-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, "server.properties"), "broker.rack=“east”\nssl.provider=?east?\n");
  const command = new ChronikProcess(["config", "check", "server.properties"], { cwd });
  await command.exited();
  const lines = (command.stdout + command.stderr).split("\n");
  expect(lines.filter((line) => line.includes("the quotes are part"))).toEqual([expect.stringContaining("“east”")]);
});

test.each(["chronik.js", "index.js"])("%s is ASCII, so that V8 stores one byte per character", (name) => {
  const lines = read(name).match(/^(?!\s*(?:\/\/|\/?\*)).*[^\0-\x7f].*$/gm) ?? [];
  expect(lines, "write these characters as \\u escapes in the source").toEqual([]);
  expect(/[^\0-\x7f]/.test(read(name))).toBe(false);
});

test.each(filesEndingIn(".cjs"))("%s runs in strict mode, as its sources do", (name) => {
  expect(read(name).slice(0, 100)).toMatch(/^(#!.*\n)?"use strict";/);
});

test.each(["embedded", "cjs/embedded"])("the declarations in %s list the names of all APIs and errors", (directory) => {
  const declarations = read(`${directory}/protocol-names.d.ts`);
  const listed = (type: string) => new RegExp(`export type ${type} =([^;]*);`).exec(declarations)![1]!.match(/\w+/g);
  expect(listed("KnownApiName")).toEqual(Array.from(allApis.values(), ({ name }) => name));
  expect(listed("KnownErrorName")).toEqual(Object.keys(errorCodes));
  expectTypeOf<[string, string]>().toExtend<Parameters<KafkaControls["failNext"]>>();
});
