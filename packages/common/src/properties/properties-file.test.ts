import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readPropertiesFile } from "./properties-file.ts";

function read(text: string, encoding: BufferEncoding = "latin1") {
  const directory = mkdtempSync(join(tmpdir(), "properties-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "f"), text, encoding);
  const { settings, ...messages } = readPropertiesFile("f", directory);
  return { values: settings.map(({ value }) => value), ...messages };
}

it.each(["utf8", "utf16le", "latin1"] as const)("reads %s, whatever the comments contain", (encoding) => {
  const text = `${encoding === "utf16le" ? "\ufeff" : ""}# \x93note\x94\ra=größe\r`;
  expect(read(text, encoding)).toEqual({ values: ["größe"], problems: [], warnings: [] });
});

it.each([
  ["log.dirs=/\x80", /^f line 1: log.dirs has Windows-1252 .*; save the file as UTF-8$/],
  ["# \xe9\nlog.dirs=/\xc3\xa9", /^f line 2: log.dirs has UTF-8 .*; save the file as UTF-8$/],
])("rejects a value that ISO-8859-1 would change: %j", (text, problem) => {
  expect(read(text).problems).toEqual([expect.stringMatching(problem)]);
});

it("reads a secret as Java does, and warns without quoting it", () => {
  const { warnings, ...rest } = read("chronik.cluster.secret=hush\x80");
  expect(rest).toEqual({ values: ["hush\x80"], problems: [] });
  expect(warnings).toEqual([expect.stringMatching(/^f line 1: chronik.cluster.secret has Windows-1252 /)]);
  expect(warnings[0]).not.toContain("hush");
});

it("rejects a line of single bytes in a UTF-16 file", () => {
  const utf16 = (text: string) => Buffer.from(text, "utf16le").toString("latin1");
  const mixed = `${utf16("\ufeffa=1\n")}super.users=User:ada${utf16("\nb=2\n")}`;
  expect(read(mixed, "latin1").problems).toEqual([expect.stringMatching(/^f line 2: the line is not UTF-16LE/)]);
});
