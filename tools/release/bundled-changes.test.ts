import { execFileSync } from "node:child_process";
import { appendFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { hasFullHistory, missingReleases } from "./bundled-changes.ts";

let repository: string;

beforeEach(() => {
  repository = mkdtempSync(join(tmpdir(), "bundled-changes-"));
  git("init");
  writePackage("packages/common", { private: true });
  writePackage("packages/testkit", { private: true });
  writePackage("packages/client", { private: true, dependencies: uses("common") });
  writePackage("packages/queue", { devDependencies: uses("client") });
  writePackage("packages/wal", { devDependencies: uses("testkit", "server") });
  writePackage("apps/server", { devDependencies: uses("common") });
  commit();
});
afterEach(() => rmSync(repository, { recursive: true }));

test("a change to a private package needs a release of each package that bundles it", () => {
  expect(unreleased()).toEqual([]);
  commit("packages/client/src/index.ts");
  expect(missingReleases(repository, [])).toEqual([
    expect.stringMatching(/^@chronik\/queue bundles @chronik\/client, which changed after version 0.1.0 /),
  ]);
  commit("packages/common/src/index.ts");
  expect(unreleased()).toEqual(["queue", "server"]);
});

test("a pending release counts, unless its type is none", () => {
  commit("packages/common/src/index.ts");
  const releases = [
    { name: "@chronik/queue", type: "patch" },
    { name: "@chronik/server", type: "none" },
  ];
  expect(unreleased(releases)).toEqual(["server"]);
});

test("a new version covers the changes before it, but not those after it", () => {
  commit("packages/client/src/index.ts");
  writePackage("packages/queue", { version: "0.1.1", devDependencies: uses("client") });
  expect(unreleased()).toEqual([]);
  commit();
  expect(unreleased()).toEqual([]);
  appendFileSync(join(repository, "packages/client/src/index.ts"), "not committed");
  expect(unreleased()).toEqual(["queue"]);
});

test("another edit of the manifest is not a release", () => {
  commit("packages/client/src/index.ts");
  writePackage("packages/queue", { description: "A queue", devDependencies: uses("client") });
  commit();
  expect(unreleased()).toEqual(["queue"]);
});

test("tests, docs and test helpers that are not bundled need no release", () => {
  const files = ["common/README.md", "common/src/a.test.ts", "common/test/fixture.ts", "testkit/src/test-size.ts"];
  commit(...files.map((file) => `packages/${file}`));
  expect(unreleased()).toEqual([]);
  commit("packages/testkit/src/seeded-random.ts");
  expect(unreleased()).toEqual(["wal"]);
});

test("the devDependencies of a private package are not bundled", () => {
  writePackage("packages/common", { private: true, devDependencies: uses("client", "testkit") });
  writePackage("apps/server", { version: "0.1.1", devDependencies: uses("common") });
  commit();
  commit("packages/client/src/index.ts", "packages/testkit/src/seeded-random.ts");
  expect(unreleased()).toEqual(["queue", "wal"]);
});

test("testing directories are not bundled", () => {
  commit("packages/client/src/testing/fake.ts", "packages/client/src/admin/testing/fake.ts");
  expect(unreleased()).toEqual([]);
  commit("packages/client/src/admin/testing.ts");
  expect(unreleased()).toEqual(["queue"]);
});

test("a shallow clone and a copy inside another repository lack the history", () => {
  commit("packages/client/src/index.ts");
  git("clone", "--depth=1", pathToFileURL(repository).href, "shallow");
  const results = ["", "shallow", "packages"].map((path) => hasFullHistory(join(repository, path)));
  expect(results).toEqual([true, false, false]);
});

/** Returns the short names of the packages that lack a release. */
function unreleased(releases: { name: string; type: string }[] = []): string[] {
  return missingReleases(repository, releases).map((message: string) => /^@chronik\/(\S+)/.exec(message)![1]!);
}

function uses(...names: string[]): Record<string, string> {
  return Object.fromEntries(names.map((name) => [`@chronik/${name}`, "workspace:^"]));
}

function writePackage(directory: string, fields: object): void {
  const manifest = { name: `@chronik/${directory.split("/")[1]}`, version: "0.1.0", ...fields };
  write(`${directory}/package.json`, JSON.stringify(manifest, null, 2));
}

/** Creates these files, and commits all changes. */
function commit(...files: string[]): void {
  for (const file of files) write(file, "new");
  git("add", "--all");
  git("commit", "--message=change");
}

function write(file: string, text: string): void {
  mkdirSync(dirname(join(repository, file)), { recursive: true });
  writeFileSync(join(repository, file), text);
}

function git(...args: string[]): void {
  const configs = ["user.name=test", "user.email=test@example.com", "commit.gpgsign=false"];
  execFileSync("git", [...configs.flatMap((config) => ["-c", config]), ...args], { cwd: repository, stdio: "pipe" });
}
