import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { openToAnybody } from "../security/peers/open-to-anybody.ts";
import { loadConfig } from "./load.ts";

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "access-"));
});
afterAll(() => rmSync(folder, { recursive: true }));

function load(...overrides: string[]) {
  return loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingFolder: folder });
}

const SECRET = "a secret of this cluster".replaceAll(" ", "-");

it("a secret is given, or in a file; a second one is that of before", () => {
  expect(load(`chronik.cluster.secret=${SECRET}`).config.access.clusterSecrets).toEqual([SECRET]);
  writeFileSync(join(folder, "secret"), `${SECRET}2\n${SECRET}\n`);
  expect(load("chronik.cluster.secret.file=secret").config.access.clusterSecrets).toEqual([`${SECRET}2`, SECRET]);
});

it.each([
  [["chronik.cluster.secret=short"], "--override: chronik.cluster.secret: must have at least 16 characters; "],
  [["chronik.cluster.secret="], "must have at least 16 characters; openssl rand -base64 32 draws a good one"],
  [["chronik.cluster.secret=correct horse battery"], "at least 16 characters in each part between spaces"],
  [["chronik.admin.token.file=none"], "chronik.admin.token.file: cannot read "],
  [[`chronik.admin.token=${SECRET}`, "chronik.admin.token.file=none"], "chronik.admin.token is set, too"],
  [[`chronik.admin.token=${SECRET} ${SECRET}`], "chronik.admin.token: must have no spaces"],
  [[`chronik.console.token=${SECRET}`], "chronik.console.token: requires chronik.admin.token"],
  [[`chronik.console.token=${SECRET}`, `chronik.admin.token=${SECRET}`], "with a different value"],
])("%j is refused", (overrides, words) => {
  expect(() => load(...overrides)).toThrow(words);
});

it("who can be reached by others says so where anybody can speak as a node", () => {
  const others = "listeners=PLAINTEXT://localhost:9092,CONTROLLER://0.0.0.0:9192";
  const said = (...overrides: string[]) => openToAnybody(load(...overrides).config, 9192);
  expect(said()).toBeNull();
  expect(said(others)).toMatch(/without encryption at 0.0.0.0:9192.*set chronik.cluster.secret/);
  expect(said(others, `chronik.cluster.secret=${SECRET}`)).toBeNull();
  expect(said(others, `chronik.cluster.secret=${SECRET}`, "chronik.cluster.plaintext=true")).toMatch(
    /remove chronik.cluster.plaintext/,
  );
});
