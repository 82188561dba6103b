import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { root } from "../../scripts/bootstrap.mjs";

/** Imitates a Node.js that cannot run TypeScript, so a script without the version check fails before it starts. */
const OLD_NODE = [
  "--no-strip-types",
  "--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'20.0.0'})",
].join(" ");

test.each(["start", "test", "build", "bench", "chaos", "sim", "verify", "release", "typecheck", "prepare"])(
  "npm run %s names the required version on an old Node.js",
  (script) => {
    const env = { ...process.env, NODE_OPTIONS: OLD_NODE };
    const { status, stderr } = spawnSync(process.execPath, ["--run", script], { cwd: root, env, encoding: "utf8" });
    expect(stderr).toMatch(/^Chronik needs Node\.js [\d.]+ or newer; this is 20\.0\.0\.\n$/);
    expect(status).toBe(1);
  },
);
