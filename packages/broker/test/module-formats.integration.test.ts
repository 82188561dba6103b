import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";

/** The built modules of this package and its dependencies. */
const MODULES = [
  "@chronik/broker",
  "@chronik/broker/internal",
  "@chronik/broker/node",
  "@chronik/broker/recovery",
  "@chronik/broker/testing",
  "@chronik/crc32c",
  "@chronik/kafka-protocol",
  "@chronik/kafka-protocol/internal",
  "@chronik/raft-core",
  "@chronik/raft-core/testing",
  "@chronik/transport-tcp",
  "@chronik/transport-tcp/internal",
  "@chronik/wal",
  "@chronik/wal/inspect",
  "@chronik/wal/internal",
  "@chronik/wal/internal/node",
  "@chronik/wal/node",
  "@chronik/wal/raft",
  "@chronik/wal/repair",
  "@chronik/wal/testing",
];

/** A module's exports, and whether `require` and `import` return the same instance. */
type Found = Record<string, { required: string[]; imported: string[]; isOne: boolean }>;

function load(...flags: string[]): Found {
  const script = `
    const find = async (name) => {
      const [required, imported] = [require(name), await import(name)];
      const isOne = Object.keys(imported).every((key) => required[key] === imported[key]);
      return [name, { required: Object.keys(required), imported: Object.keys(imported), isOne }];
    };
    Promise.all(process.argv.slice(1).map(find)).then((all) => console.log(JSON.stringify(Object.fromEntries(all))));`;
  return run(script, flags);
}

/** Runs a script with the module names as its arguments, and returns the JSON that it prints. */
function run<Result>(script: string, flags: string[]): Result {
  const cwd = fileURLToPath(new URL("..", import.meta.url));
  // Clear the export conditions that these tests run with.
  const env = { ...process.env, NODE_OPTIONS: "" };
  return JSON.parse(
    execFileSync(process.execPath, [...flags, "-e", script, ...MODULES], { cwd, env, encoding: "utf8" }),
  );
}

test("a process that requires and imports a package has one instance of it", () => {
  const found = load();
  expect(Object.keys(found)).toEqual(MODULES);
  for (const [name, { imported, isOne }] of Object.entries(found)) {
    expect(imported, name).not.toEqual([]);
    expect(isOne, name).toBe(true);
  }
});

test("a runtime that cannot require ES modules gets the same exports as CommonJS", () => {
  for (const [name, { required, imported, isOne }] of Object.entries(load("--no-experimental-require-module"))) {
    expect(required.filter((key) => key !== "__esModule").sort(), name).toEqual(imported.toSorted());
    expect(isOne, name).toBe(false);
  }
});

test.each([
  ["ESM", []],
  ["CommonJS", ["--no-experimental-require-module"]],
])("the entry points of a package share their classes and functions in %s", (_format, flags) => {
  const directory = mkdtempSync(join(tmpdir(), "chronik-formats-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const script = `(async (directory) => {
    const broker = await require("@chronik/broker/node").startBroker({ dataDir: directory + "/broker" });
    const isNode = broker.node instanceof require("@chronik/broker").BrokerNode;
    const isInspected = require("@chronik/broker/internal").assemblyOf(broker.node) !== null;
    await broker.stop();
    const { openLog } = require("@chronik/wal/node");
    const log = await openLog(directory + "/log");
    const error = await openLog(directory + "/log").catch((error) => error);
    const isWalError = error instanceof require("@chronik/wal").WalError;
    await log.close();
    console.log(JSON.stringify({ isNode, isInspected, isWalError }));
  })(${JSON.stringify(directory)})`;
  expect(run(script, flags)).toEqual({ isNode: true, isInspected: true, isWalError: true });
});
