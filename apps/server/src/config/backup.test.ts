import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { realPathOf } from "../data-dir/real-path.ts";
import { readConfig } from "./load.ts";

const REJECTED = [expect.stringMatching(/remote.storage.url: .* is inside the data directory/)];

it.each([
  ["data", "data", REJECTED],
  ["data", "data/backup", REJECTED],
  ["link", "link/backup", REJECTED],
  ["link", "data/backup", REJECTED],
  ["data", "data-backup", []],
  ["data", ".", []],
])("with the data in %s, checks a backup in %s", (data, backup, problems) => {
  const workingDir = realPathOf(mkdtempSync(join(tmpdir(), "chronik-config-")));
  onTestFinished(() => rmSync(workingDir, { recursive: true }));
  mkdirSync(join(workingDir, "data"));
  symlinkSync(join(workingDir, "data"), join(workingDir, "link"), "junction");
  const overrides = [`log.dirs=${data}`, `remote.storage.url=${pathToFileURL(join(workingDir, backup))}`];
  expect(readConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir }).problems).toEqual(problems);
});
