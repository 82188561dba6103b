import { execFileSync, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { toolEnvironment } from "../../../scripts/bootstrap.mjs";
import { NODE_VERSIONS } from "../../../scripts/runtimes.ts";

const ROOT = join(import.meta.dirname, "../../..");
const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");

test("the pins include the minimum of the manifest and the version of the container image", () => {
  expect(`${JSON.parse(read("package.json")).engines.node}.0`).toBe(`>=${NODE_VERSIONS[0]}`);
  const major = Number.parseInt(NODE_VERSIONS.at(-1)!, 10);
  expect(new Set(read("deploy/Dockerfile").match(/\bnode:\d+/g))).toEqual(new Set([`node:${major}`]));
  expect(read(".node-version")).toBe(`${major}\n`);
});

test("no cached task is reused on another version of Node.js", () => {
  const env = toolEnvironment();
  const hashesOf = (more: NodeJS.ProcessEnv): string[] => {
    const args = ["run", "build", "test", "test:integration", "--filter=@chronik/crc32c", "--dry=json"];
    const plan = execFileSync("turbo", args, {
      cwd: ROOT,
      env: { ...env, ...more },
      stdio: "pipe",
      maxBuffer: 2 ** 28,
    });
    return JSON.parse(String(plan)).tasks.map(({ hash }: { hash: string }) => hash);
  };
  expect(env.TOOLS_NODE_VERSION).toBe(process.version);
  const [own, other] = [hashesOf({}), hashesOf({ TOOLS_NODE_VERSION: "v1.0.0" })];
  expect(own).not.toEqual([]);
  expect(own.filter((hash) => other.includes(hash))).toEqual([]);
});

test("verify runtimes rejects an unknown runtime", () => {
  const { status, stderr } = spawnSync(process.execPath, [join(import.meta.dirname, "main.ts"), "--only", "node22"]);
  expect([status, String(stderr)]).toEqual([2, expect.stringContaining("unknown runtime node22")]);
});
