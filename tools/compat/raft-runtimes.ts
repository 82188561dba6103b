// Bundles the replicated counter from @chronik/raft-core's README for a neutral platform, and runs it on Node.js, Bun,
// Deno (from npm) and a bare realm that has only the globals common to all browsers.
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { root, run } from "../../scripts/bootstrap.mjs";
import { installNode, NODE_VERSIONS } from "../../scripts/runtimes.ts";
import { bunCommand, denoCommand, OFFLINE } from "./runtimes/bun-and-deno.ts";

const RUNTIMES: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(NODE_VERSIONS.map((version) => [`Node ${version}`, [installNode(version)]])),
  Bun: bunCommand(),
  Deno: denoCommand(),
};
const EXPECTED = "the counter is 42";

const scratch = mkdtempSync(join(tmpdir(), "raft-runtimes-"));
let failed = 0;
try {
  const file = join(scratch, "counter.mjs");
  const example = join(root, "packages/raft-core/examples/counter.ts");
  const options = ["--bundle", "--format=esm", "--platform=neutral", "--conditions=source", "--log-level=warning"];
  run("esbuild", [example, ...options, `--outfile=${file}`]);
  for (const [name, [program, ...args]] of Object.entries(RUNTIMES)) {
    const { stdout, stderr } = spawnSync(program!, [...args, file], {
      env: { ...process.env, ...OFFLINE },
      encoding: "utf8",
    });
    report(name, stdout?.trim() === EXPECTED, stderr);
  }
  report("bare realm", (await inBareRealm(readFileSync(file, "utf8"))) === EXPECTED, "");
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
process.exit(failed === 0 ? 0 : 1);

function report(name: string, ok: boolean, stderr: string): void {
  console.log(`${ok ? "ok    " : "FAILED"}  ${name}`);
  if (ok) return;
  failed++;
  console.error(stderr);
}

/** A script cannot use top-level await, so the code is wrapped in an async function. */
function inBareRealm(code: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const console = { log: resolve };
    runInNewContext(`(async () => {${code}})()`, { console, setTimeout, queueMicrotask }).catch(reject);
  });
}
