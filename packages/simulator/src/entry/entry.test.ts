import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runProcess } from "../sandbox/testing/run-process.ts";
import { outside, VirtualProcess } from "../sandbox/virtual-process.ts";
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
  return { directory, entry, start };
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

test("every file operation takes the arguments and gives the results that it does in Node.js", async () => {
  const main = readFileSync(new URL("testing/file-calls.cjs", import.meta.url), "utf8");
  const { directory, start } = project({ "main.cjs": main, "real/file": "file", "real/sub/a": "a" });
  for (const name of ["file", "sub"]) symlinkSync(name, join(directory, `real/to-${name}`));
  const output = await start();
  const expected = execFileSync(process.execPath, ["main.cjs"], { cwd: directory, encoding: "utf8", stdio: "pipe" });
  expect(output).toEqual(expected.trimEnd().split("\n"));
}, 60_000);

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

/** Expects two starts to print what Node.js prints. */
async function expectSameAsNode(files: Record<string, string>, env: Record<string, string> = {}): Promise<void> {
  const { directory, start } = project(files, env);
  const outputs = [await start(), await start()];
  const options = { cwd: directory, env: { ...process.env, ...env }, encoding: "utf8" } as const;
  const expected = execFileSync(process.execPath, [Object.keys(files)[0]!, "serve"], options)
    .trimEnd()
    .split("\n");
  expect(outputs).toEqual([expected, expected]);
}

test.each<[string, Record<string, string>]>([
  [
    "concurrent imports wait for a shared top-level await, and see its failure",
    {
      "main.mjs": `console.log((await Promise.all([import("./a.mjs"), import("./b.mjs")])).map(({ x }) => x).join());
        console.log((await Promise.allSettled([import("./c.mjs"), import("./d.mjs")])).map(({ reason }) => reason).join());`,
      "a.mjs": 'import { db } from "./db.mjs"; export const x = db;',
      "b.mjs": 'import { db } from "./db.mjs"; export const x = db;',
      "c.mjs": 'import "./fails.mjs";',
      "d.mjs": 'import "./fails.mjs";',
      "db.mjs": 'import "./db.mjs"; export const db = await new Promise((resolve) => setTimeout(resolve, 10, "db"));',
      "fails.mjs": 'await new Promise((resolve) => setTimeout(resolve, 10)); throw "failed";',
    },
  ],
  [
    "a module does not wait for the top-level await of a sibling",
    {
      "main.mjs": 'import "./a.mjs"; import "./b.mjs"; console.log("main");',
      "a.mjs": 'console.log("a1"); await new Promise((resolve) => setTimeout(resolve, 10)); console.log("a2");',
      "b.mjs": 'console.log("b");',
    },
  ],
  [
    "a missing export is a SyntaxError, imports are called without this, and a default export is named",
    {
      "main.mjs": `import Anonymous, { f, say } from "./a.mjs"; import arrow, { g } from "./star.mjs"
        say(f(), f?.(), f\`\`, g(), Anonymous.name, arrow.name)
        if (!f) say("never")
        else say\`tag\`
        for (const name of ["b", "c"]) await import(\`./\${name}.mjs\`).catch((error) => say(error.name));`,
      "a.mjs": `export function f() { return typeof this }; export default class {}
        export const say = (...words) => console.log(words.join());`,
      "star.mjs": 'export * from "./star.mjs"; export { f as g } from "./a.mjs"; export default (() => {});',
      "b.mjs": 'import { missing } from "./star.mjs";',
      "c.mjs": 'export { missing } from "node:fs";',
    },
  ],
  [
    "import() works in code that is compiled at run time",
    {
      "main.cjs": `const path = __dirname + "/a.mjs"; globalThis.path = path;
        Promise.all([
          Function("return (p) => import(p)")()(path), new Function("p", "return import(p)")(path),
          new globalThis.Function("p", "return import(p)")(path), eval("import(path)"), (0, eval)("import(path)"),
          import(path),
        ]).then((all) => console.log(new Set(all).size, all[0].x, Function("return 1")(), eval(2)));`,
      "a.mjs": "export const x = 1;",
    },
  ],
  [
    "globals and patches of built-in objects end with the start",
    {
      "main.cjs": `const { globalAgent } = require("http"), events = require("events"), { Server } = require("net");
        console.log(typeof implicit, typeof late, typeof 1n.toJSON, typeof Server.prototype.patched, btoa("a"));
        console.log(globalAgent.maxSockets, events.defaultMaxListeners, Error.stackTraceLimit === 77);
        implicit = 1; btoa = () => "patched"; Server.prototype.patched = true;
        for (const each of [BigInt, Symbol]) Object.defineProperty(each.prototype, "toJSON", { value() {} });
        globalAgent.maxSockets = events.defaultMaxListeners = Error.stackTraceLimit = 77;
        const original = structuredClone;
        globalThis.structuredClone = (value) => original(value) + 1; globalThis.TextEncoder = "replaced";
        setTimeout(() => { late = 1; console.log(++implicit, global.implicit, structuredClone(1), TextEncoder); });`,
    },
  ],
  [
    "patches of nested objects end with the start",
    {
      "main.cjs": `const fs = require("fs"), util = require("util"), { globalAgent } = require("https");
        const wrap = (owner, key) => {
          const original = owner[key], depth = (original.depth ?? 0) + 1;
          owner[key] = Object.assign(function (...args) { return original.apply(this, args) }, { depth });
          return depth;
        };
        console.log(wrap(process.stdout, "write"), wrap(process.stderr, "end"), wrap(process.hrtime, "bigint"));
        console.log(wrap(require("module")._extensions, ".js"), wrap(fs.promises, "readFile"), wrap(util.types, "isDate"));
        console.log(wrap(fs.realpath, "native"), wrap(performance, "mark"), wrap(globalAgent, "addRequest"));
        console.log(wrap(require("stream").promises, "finished"), wrap(require("path").posix, "join"));
        console.log(util.inspect.defaultOptions.depth++, globalAgent.options.ca, process.versions.added);
        globalAgent.options.ca = process.versions.added = "patched";
        console.log(fs.promises === require("fs/promises"), process.stdout.on("custom", () => {}).listenerCount("custom"));
        try { undeclared } catch (error) { console.log(error.name) }
        global.undeclared = 1;`,
    },
  ],
  [
    "a module can be compiled from text, and loaded by a custom extension",
    {
      "main.cjs": `const Module = require("module"), compiled = new Module("text"), loaded = new Module("file");
        compiled._compile("module.exports = [require('./a.js'), process.argv[2], __filename].join()", "text.js");
        loaded.load(__dirname + "/a.js");
        require.extensions[".sql"] = (module, file) => { module.exports = require("fs").readFileSync(file, "utf8") };
        console.log(compiled.exports, loaded.exports, require("./q.sql"), require.extensions === Module._extensions);`,
      "a.js": 'module.exports = "a"',
      "q.sql": "SELECT 1",
    },
  ],
  [
    "subscribers of diagnostics channels end with the start",
    {
      "main.cjs": `const dc = require("diagnostics_channel"), log = (message) => console.log(message);
        console.log(dc.hasSubscribers("test"), dc.hasSubscribers("tracing:test:start"));
        dc.subscribe("test", log); dc.tracingChannel("test").subscribe({ start: log }); dc.channel("test").publish(1);
        console.log(dc.unsubscribe("test", log)); dc.channel("test").subscribe(log); dc.channel("test").publish(2);`,
    },
  ],
  [
    "require goes through the Module class",
    {
      "main.cjs": `const Module = require("module"), original = Module.prototype.require;
        Module.prototype.require = function (id) { console.log(id); return original.call(this, id) };
        module.paths.push(__dirname + "/lib");
        console.log(require("a"), module.constructor === Module, module.children.length);
        console.log(process.getBuiltinModule("module") === Module);`,
      "lib/a.js": 'module.exports = require("path").basename(module.parent.filename);',
    },
  ],
  [
    "a process has its own arguments and .env file, and requires what it has written",
    {
      "main.cjs": `console.log(require("util").parseArgs({ allowPositionals: true }).positionals.join());
        process.env.KEPT = "kept"; process.loadEnvFile();
        console.log(process.env.KEPT, process.env.ADDED);
        require("fs").writeFileSync("new.json", "1"); require("fs").writeFileSync("old.json", "2");
        console.log(require("./new"), require("./old.json"));`,
      ".env": "KEPT=lost\nADDED=1",
      "old.json": "1",
    },
  ],
])("%s", (_, files) => expectSameAsNode(files));

test("TZ sets the time zone of one process", async () => {
  const before = new Date(0).toString();
  const main = `console.log(new Date(0).getHours()); process.env.TZ = "America/Lima"; console.log(new Date(0).getHours());
    setTimeout(() => console.log(new Date(0).getHours()));`;
  await expectSameAsNode({ "main.cjs": main }, { TZ: "Asia/Tokyo" });
  expect(new Date(0).toString()).toBe(before);
});

test("code that is compiled at run time sees the variables of its process", () =>
  expectSameAsNode({ "main.cjs": 'console.log(new Function("return process.env.GIVEN")())' }, { GIVEN: "given" }));

test("import() in code that the loader cannot see is rejected with advice", async () => {
  const { start } = project({ "main.cjs": `const compile = Function; compile("return import('fs')")();` });
  await expect(start()).rejects.toThrow(/called import\(\) in code .*main\.cjs compiled.* Call import\(\) in a module/);
});

test("a restart drops the wrapper of stdout and the global names, even while another process is alive", async () => {
  const { entry } = project({
    "main.cjs": `const write = process.stdout.write.bind(process.stdout);
      process.stdout.write = (text) => write("> " + text);
      try { undeclared } catch (error) { process.stdout.write(error.name) }
      global.undeclared = 1;`,
  });
  const other = project({ "main.cjs": "" }).entry;
  const { output } = await runProcess(async ({ environment }) => {
    other.run();
    for (let count = 0; count < 2; count++) {
      outside(() => new VirtualProcess({ ...environment, onExit() {} }).start(entry.run));
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  });
  expect(output).toEqual(["> ReferenceError", "> ReferenceError"]);
});

test("module.register() is rejected with advice", async () => {
  const { start } = project({ "main.cjs": 'require("module").register("./hook.mjs")' });
  await expect(start()).rejects.toThrow(/called module\.register\(\)\. Module customization hooks/);
});

test("descriptors do not depend on earlier starts", async () => {
  const { start } = project({ "main.cjs": 'console.log(require("fs").openSync(__filename))' });
  expect(await start()).toEqual(await start());
});

test("beforeExit is emitted whenever a process has nothing left to do", () =>
  expectSameAsNode({
    "main.cjs": `let count = 0; process.on("exit", () => console.log("exit"));
      process.on("beforeExit", (code) => { console.log(code, count); if (count++ < 2) setTimeout(() => {}, 1) });`,
  }));

test("a start has the process id of its instance", async () => {
  const { start } = project({ "main.cjs": "console.log(process.pid)" });
  expect(await start()).toEqual([String((await runProcess(() => process.pid)).result)]);
  expect(await start()).not.toEqual([String(process.pid)]);
});

test("a start does not inherit the globals of the test", async () => {
  const registry: number[] = [];
  for (const owner of [globalThis, Reflect, process]) {
    Object.assign(owner, { ofTest: registry });
    onTestFinished(() => void Reflect.deleteProperty(owner, "ofTest"));
  }
  await expectSameAsNode({
    "main.cjs": "console.log((global.ofTest ??= []).push(1), ofTest.push(2), Reflect.ofTest, process.ofTest);",
  });
  expect([registry, Reflect.get(globalThis, "ofTest") === registry]).toEqual([[], true]);
});

test("the storages and hooks of a start are disabled when it ends, even if it uses them afterward", async () => {
  const { start } = project({
    "main.cjs": `const { AsyncLocalStorage, createHook } = require("async_hooks");
      const state = { storage: new (class extends AsyncLocalStorage {})(), calls: 0 };
      createHook({ init: () => state.calls++ }).enable();
      state.storage.disable = function () {
        state.isDisabled = state.isUsed; AsyncLocalStorage.prototype.disable.call(this);
      };
      Promise.resolve().then(() => state.storage.run(1, () => { state.isUsed = true }));
      throw Object.assign(new Error(), { state });`,
  });
  const { state } = await start().catch((error) => error);
  const { calls } = state;
  await new Promise((resolve) => setTimeout(resolve));
  expect(state).toMatchObject({ isDisabled: true, calls });
});

test("a TypeScript entry point is rejected with a command that compiles it", () => {
  expect(() => project({ "main.ts": "" })).toThrow(/main\.ts is TypeScript\. .*esbuild/);
});
