import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { git } from "../../release/git.ts";
import { requireHistory } from "./history.ts";

test("a shallow clone is rejected with the command that completes it", ({ onTestFinished }) => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-history-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const full = join(directory, "full");
  git(directory, "init", "--quiet", full);
  const author = ["-c", "user.name=Test", "-c", "user.email=test@example.com"];
  for (const message of ["one", "two"]) git(full, ...author, "commit", "--allow-empty", "--message", message);
  git(directory, "clone", "--quiet", "--depth=1", pathToFileURL(full).href, "shallow");

  expect(() => requireHistory(full)).not.toThrow();
  expect(() => requireHistory(join(directory, "shallow"))).toThrow("run git fetch --unshallow");
});
