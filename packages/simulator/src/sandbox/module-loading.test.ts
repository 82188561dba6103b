import assert from "node:assert";
import fs from "node:fs";
import { createRequire } from "node:module";
import net, { type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { runProcess } from "./testing/run-process.ts";

const directory = fs.mkdtempSync(join(tmpdir(), "chronik-modules-"));
const load = createRequire(join(directory, "index.cjs"));
const write = (name: string, code: string) => fs.writeFileSync(join(directory, name), code);
const IMPORT_MESSAGE = /called import\(.*\), which completes in real time\. Import the module at the top of the file/;

// Vitest rewrites `import()` in this file, but not in one that Node.js loads.
write("import.cjs", "module.exports = (specifier) => import(specifier)");
const nativeImport: (specifier: string) => Promise<{ default: unknown }> = load("./import.cjs");

afterAll(() => fs.rmSync(directory, { recursive: true }));

test("a lazy require() does not make the first run differ from the second", async () => {
  write("lazy.cjs", "Math.random(); module.exports = require('node:fs').existsSync(__filename)");
  const main = () => [load("./lazy.cjs"), load.resolve("./import.cjs").endsWith(".cjs"), Math.random()];
  const first = await runProcess(main);
  expect(first.result).toEqual([true, true, expect.any(Number)]);
  expect(await runProcess(main)).toEqual(first);
});

test("a module whose top-level code connects fails the run before it connects", async () => {
  let connections = 0;
  const server = net.createServer(() => connections++);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => void server.close());
  write("main.cjs", `require("node:net").connect(${(server.address() as AddressInfo).port}, "127.0.0.1")`);
  const sockets = () => process.getActiveResourcesInfo().filter((name) => name === "TCPSocketWrap").length;
  const before = sockets();
  await expect(runProcess(() => load("./main.cjs"))).rejects.toThrow(
    "loaded a module whose top-level code connects to 127.0.0.1. Pass the module as the `entry`",
  );
  await expect.poll(sockets, { timeout: 60_000 }).toBeLessThanOrEqual(before);
  expect(connections).toBe(0);
});

test("import() of a new module fails in every run, and works once the module is loaded", async () => {
  write("new.mjs", "export default 7");
  const main = async () => (await nativeImport("./new.mjs")).default;
  await expect(runProcess(main)).rejects.toThrow(IMPORT_MESSAGE);
  await expect(runProcess(main)).rejects.toThrow(IMPORT_MESSAGE);
  expect(await main()).toBe(7);
  expect((await runProcess(main)).result).toBe(7);
});

test("import() through vitest fails even if the module is loaded", async () => {
  await expect(runProcess(() => import("./realms.ts"))).rejects.toMatchObject({
    message: expect.stringMatching(IMPORT_MESSAGE),
    stack: expect.stringMatching(/^.*\n.*module-loading\.test\.ts/),
  });
});

test("a process that returns after a promise from outside fails the run", async () => {
  const real = setImmediate().then(() => setImmediate());
  const running = runProcess(async () => {
    setInterval(() => {}, 1);
    await real;
  });
  await expect(running).rejects.toThrow("awaited an operation that is not simulated");
});

test("formatting a stack trace may read files, and does not use the process's random numbers", async () => {
  const { prepareStackTrace } = Error;
  onTestFinished(() => void Object.assign(Error, { prepareStackTrace }));
  const format = () => `${fs.existsSync(directory)} ${Math.random() < 1}`;
  Error.prepareStackTrace = format;
  const { result } = await runProcess(() => [new Error().stack, Math.random()]);
  expect(result).toEqual(["true true", (await runProcess(() => Math.random())).result]);

  const installedLater = await runProcess(() => {
    Error.prepareStackTrace = format;
    return new Error().stack;
  });
  expect(installedLater.result).toBe("true true");
});

test("assert() may read the source code for its message", async () => {
  write("assert.cjs", "module.exports = (assert) => {\n  assert(1 > 2);\n};");
  const { exit } = await runProcess(() => load("./assert.cjs")(assert));
  expect(exit).toMatchObject({ kind: "threw", error: { message: expect.stringContaining("assert(1 > 2)") } });
});
