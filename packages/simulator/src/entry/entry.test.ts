import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runProcess } from "../sandbox/testing/run-process.ts";
import { CodeCache, openEntry } from "./index.ts";

/** The first file is the entry point. */
function project(files: Record<string, string>, env: Record<string, string> = {}) {
  const directory = mkdtempSync(join(tmpdir(), "chronik-entry-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  const entry = openEntry(new CodeCache(), { entry: Object.keys(files)[0]!, cwd: directory, env, args: ["serve"] });
  const start = async () => {
    const { output, exit } = await runProcess((process) => {
      Object.assign(process.environment, { cwd: entry.cwd });
      return entry.run();
    });
    if (exit.kind === "threw") throw exit.error;
    return output;
  };
  return { directory, start };
}

test("each start has its own modules, globals, environment and patches", async () => {
  const { start } = project(
    {
      "main.js": `#!/usr/bin/env node
        const global_ = global; const counter = require("./counter");
        console.log(counter.next(), require("./counter").next(), require("./data.json").list.push(1));
        console.log(typeof registry, Reflect.added, require("fs").patched, process.env.SET, process.env.GIVEN);
        global.registry = "mine"; Reflect.added = require("fs").patched = true; process.env.SET = 1;
        console.log(registry, typeof process.env.SET, require.main === module, process.argv.slice(2)[0], process.env.VITEST);`,
      "counter.js": "let count = 0; exports.next = () => ++count;",
      "data.json": '{ "list": [] }',
    },
    { GIVEN: "given" },
  );
  const expected = ["1 2 1", "undefined undefined undefined undefined given", "mine string true serve undefined"];
  expect([await start(), await start()]).toEqual([expected, expected]);
  expect([Reflect.get(globalThis, "registry"), Reflect.get(Reflect, "added"), process.env.SET]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

test("ES modules keep their semantics, and are evaluated at each start", async () => {
  const { start } = project({
    "main.js": `
      import anonymous, { count, increment, "a b" as quoted } from "./state.js";
      import * as all from "./all.js";
      import legacy, { named } from "legacy";
      import { createRequire } from "node:module";
      import { which } from "dual";
      import data from "./data.json" with { type: "json" };
      import { early } from "./cycle.js";
      export function hoisted() { return "hoisted" }
      const require = createRequire(import.meta.url), exports = 1;
      increment()
      console.log(count, all.count, all.state.count, anonymous(), quoted, early, data.a);
      console.log(legacy.default, named, which, require("dual").which, require("./all.js").count);
      console.log((await import("./slow.js")).value, import.meta.url.endsWith("/main.js"), await legacy.load());`,
    "package.json": '{ "type": "module" }',
    "state.js": `export let count = 0; export const increment = () => count++; const { x: [y] } = { x: ["quoted"] };
      export { y as "a b" }; export default function () { return "anonymous" }`,
    "all.js": 'export * from "./state.js"; export * as state from "./state.js";',
    "cycle.js": 'import { hoisted } from "./main.js"; export const early = hoisted();',
    "slow.js": "export const value = await new Promise((resolve) => setTimeout(resolve, 1000, 'slow'));",
    "data.json": '{ "a": 1 }',
    "node_modules/legacy/package.json": "{}",
    "node_modules/legacy/index.js": `exports.__esModule = true; exports.default = "inner"; exports.named = "named";
      exports.load = async () => (await import("dual")).which;`,
    "node_modules/dual/package.json": '{ "exports": { "import": "./a.mjs", "require": "./b.cjs" } }',
    "node_modules/dual/a.mjs": 'export const which = "import";',
    "node_modules/dual/b.cjs": 'exports.which = "require";',
  });
  const expected = ["1 1 1 anonymous quoted hoisted 1", "inner named import require 1", "slow true import"];
  expect([await start(), await start()]).toEqual([expected, expected]);
});

test("an error has the line of its source, and a missing module its code", async () => {
  const { start } = project({
    "main.mjs": 'import {\n a\n} from "./a.cjs";\nthrow new Error(a);',
    "a.cjs": 'try { require("missing") } catch (error) { exports.a = error.code }',
  });
  await expect(start()).rejects.toMatchObject({
    message: "MODULE_NOT_FOUND",
    stack: expect.stringContaining("main.mjs:4:"),
  });
});

test("a process reads the project's files, and its writes stay in memory until it ends", async () => {
  const { directory, start } = project({
    "main.mjs": `
      import fs from "node:fs";
      import { once } from "node:events";
      import { text } from "node:stream/consumers";
      console.log(fs.readFileSync(".env", "utf8"), fs.existsSync("logs"), fs.existsSync("/proc/self"));
      await fs.promises.mkdir("logs/today", { recursive: true });
      await once(fs.createWriteStream("logs/today/app.log").end("line"), "close");
      fs.appendFileSync(".env", "!");
      fs.renameSync("sql", "moved");
      console.log(await text(fs.createReadStream("logs/today/app.log")), await fs.promises.readFile(".env", "utf8"));
      console.log(fs.readdirSync(".").sort().join(), fs.existsSync("sql/1.sql"), fs.readFileSync("moved/1.sql", "utf8"));
      const handle = await fs.promises.open("main.mjs");
      console.log((await handle.stat()).isFile(), await fs.promises.stat("missing").catch(({ code }) => code));`,
    ".env": "A=1",
    "sql/1.sql": "CREATE",
  });
  const expected = ["A=1 false false", "line A=1!", ".env,logs,main.mjs,moved false CREATE", "true ENOENT"];
  expect([await start(), await start()]).toEqual([expected, expected]);
  const exists = (name: string) => existsSync(join(directory, name));
  expect([readFileSync(join(directory, ".env"), "utf8"), exists("logs"), exists("sql/1.sql")]).toEqual([
    "A=1",
    false,
    true,
  ]);
});

test("a rejected call names the packages that made it", async () => {
  const { start } = project({
    "main.js": 'require("@scope/config").load()',
    "node_modules/@scope/config/index.js": 'exports.load = () => require("watcher").watch()',
    "node_modules/watcher/index.js": 'exports.watch = () => require("fs").watch(__dirname)',
  });
  await expect(start()).rejects.toThrow(/fs\.watch.* came from the package watcher, through @scope\/config\.$/);
});

test("the entries for a pino transport become the output of the process", async () => {
  const { start } = project({
    "main.js": `
      const stream = new (require("thread-stream"))({ filename: "pino-pretty" });
      stream.on("ready", () => stream.flush(() => stream.end())).on("close", () => console.log("closed"));
      stream.write("entry\\n");`,
    "node_modules/thread-stream/index.js": 'module.exports = require("worker_threads").Worker',
  });
  expect(await start()).toEqual(["entry", "closed"]);
});

test("a TypeScript entry point is rejected with a command that compiles it", () => {
  expect(() => project({ "main.ts": "" })).toThrow(/main\.ts is TypeScript\. .*esbuild/);
});
