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
type Found = Record<string, { imported: string[]; isOne: boolean }>;

function load(): Found {
  const script = `
    const find = async (name) => {
      const [required, imported] = [require(name), await import(name)];
      const isOne = Object.keys(imported).every((key) => required[key] === imported[key]);
      return [name, {  imported: Object.keys(imported), isOne }];
    };
    Promise.all(process.argv.slice(1).map(find)).then((all) => console.log(JSON.stringify(Object.fromEntries(all))));`;
  return run(script);
}

/** Runs a script with the module names as its arguments, and returns the JSON that it prints. */
function run<Result>(script: string): Result {
  const cwd = fileURLToPath(new URL("..", import.meta.url));
  // Clear the export conditions that these tests run with.
  const env = { ...process.env, NODE_OPTIONS: "" };
  return JSON.parse(execFileSync(process.execPath, ["-e", script, ...MODULES], { cwd, env, encoding: "utf8" }));
}

test("a process that requires and imports a package has one instance of it", () => {
  const found = load();
  expect(Object.keys(found)).toEqual(MODULES);
  for (const [name, { imported, isOne }] of Object.entries(found)) {
    expect(imported, name).not.toEqual([]);
    expect(isOne, name).toBe(true);
  }
});

test("the entry points of a package share their classes and functions", () => {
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
  expect(run(script)).toEqual({ isNode: true, isInspected: true, isWalError: true });
});
