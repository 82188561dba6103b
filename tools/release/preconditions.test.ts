import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { checkoutProblems, tagProblems } from "./preconditions.ts";
import { releasedRepository } from "./repository.ts";

let checkout: string;

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), "preconditions-"));
  git("init");
  write(".changeset/README.md", "");
  writePackage("apps/server", "0.4.0");
  writePackage("packages/queue", "0.2.0");
  pushToMain();
});
afterEach(() => rmSync(checkout, { recursive: true }));

test("a new server needs its own version as the tag", () => {
  expect([...checkoutProblems(checkout), ...tagProblems(checkout, "v0.4.0")]).toEqual([]);
  for (const tag of ["v0.4.1", "server-v0.4.0", "queue-v0.2.0"])
    expect(tagProblems(checkout, tag)).toEqual([expect.stringContaining(`must be v0.4.0, not ${tag}`)]);
});

test("a library's version is the tag once the server has been released", () => {
  git("tag", "v0.4.0");
  writePackage("packages/queue", "0.2.1");
  pushToMain();
  expect(tagProblems(checkout, "queue-v0.2.1")).toEqual([]);
  for (const tag of ["queue-v0.2.0", "v0.2.1"])
    expect(tagProblems(checkout, tag)).toEqual([expect.stringContaining("use one of queue-v0.2.1")]);
});

test("the commit must be on main, but need not be its newest", () => {
  git("commit", "--allow-empty", "--message=local");
  expect(tagProblems(checkout, "v0.4.0")).toEqual([expect.stringContaining("is not on main")]);
  pushToMain();
  git("switch", "--detach", "HEAD~");
  expect(tagProblems(checkout, "v0.4.0")).toEqual([]);
});

test("uncommitted changes and pending changesets stop a release", () => {
  writePackage("apps/server", "0.5.0");
  expect(checkoutProblems(checkout)).toEqual([expect.stringContaining("uncommitted changes")]);
  write(".changeset/fix.md", "---\n---\n");
  pushToMain();
  expect(checkoutProblems(checkout)).toEqual([expect.stringContaining("changesets are pending (1)")]);
});

test("pages that still install from a clone stop a release", () => {
  write("docs/install.md", "node /path/to/chronik/scripts/install.mjs @chronik/server\n");
  pushToMain();
  expect(checkoutProblems(checkout)).toEqual([expect.stringContaining("run npm run release -- switch-to-npm")]);
});

test("the repository's URL comes from the workflow or from REPOSITORY_URL", () => {
  const expected = { url: "https://example.com/Owner/chronik", commit: git("rev-parse", "HEAD").trim() };
  const workflow = { GITHUB_SERVER_URL: "https://example.com", GITHUB_REPOSITORY: "Owner/chronik" };
  expect(releasedRepository(checkout, workflow)).toEqual(expected);
  expect(releasedRepository(checkout, { REPOSITORY_URL: `${expected.url}.git` })).toEqual(expected);
  expect(() => releasedRepository(checkout, {})).toThrow("its URL is unknown: set REPOSITORY_URL");
  for (const REPOSITORY_URL of ["git@example.com:owner/chronik.git", "https://token@example.com/owner/chronik"])
    expect(() => releasedRepository(checkout, { REPOSITORY_URL })).toThrow("not a web address");
});

function writePackage(directory: string, version: string): void {
  write(`${directory}/package.json`, JSON.stringify({ name: `@chronik/${directory.split("/")[1]}`, version }, null, 2));
}

function write(file: string, text: string): void {
  mkdirSync(dirname(join(checkout, file)), { recursive: true });
  writeFileSync(join(checkout, file), text);
}

function pushToMain(): void {
  git("add", "--all");
  git("commit", "--allow-empty", "--message=change");
  git("update-ref", "refs/remotes/origin/main", "HEAD");
}

function git(...args: string[]): string {
  const configs = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false", "tag.gpgsign=false"];
  const options = { cwd: checkout, stdio: "pipe", encoding: "utf8" } as const;
  return execFileSync("git", [...configs.flatMap((config) => ["-c", config]), ...args], options);
}
