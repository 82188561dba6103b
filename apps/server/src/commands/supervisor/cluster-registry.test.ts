import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { chooseRegistry } from "./cluster-registry.ts";

it("is on by default, unless the topic _schemas was written while it was off", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-registry-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const lines: string[] = [];
  const isOn = (flag: { schemaRegistry?: boolean } = {}) => {
    const flags = { override: [], logFormat: "text", logLevel: "info", ...flag } as const;
    const choice = chooseRegistry({ nodeIds: [1, 2, 3], basePort: 9092, dataDir }, flags, []);
    choice.commit((line) => lines.push(line));
    return choice.first !== null;
  };
  expect([isOn(), isOn({ schemaRegistry: false })]).toEqual([true, false]);
  mkdirSync(join(dataDir, "node-2", "_schemas-0"), { recursive: true });
  expect([isOn(), isOn({ schemaRegistry: true }), isOn()]).toEqual([false, true, true]);
  expect(lines).toEqual([expect.stringContaining("another registry may own the topic _schemas")]);
});

it("is off instead of weaker than the listener, unless it was requested or holds schemas", () => {
  const dataDir = mkdtempSync(join(tmpdir(), "chronik-registry-"));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  const overrides = [
    "listener.security.protocol.map=PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT",
    "listener.name.plaintext.ssl.client.auth=required",
    "chronik.schema.registry.ssl=false",
  ];
  const choose = (flag: { schemaRegistry?: boolean } = {}) => {
    const flags = { override: [], logFormat: "text", logLevel: "info", ...flag } as const;
    return chooseRegistry({ nodeIds: [1], basePort: 9092, dataDir }, flags, overrides);
  };
  const lines: string[] = [];
  choose().commit((line) => lines.push(line));
  expect(choose().first).toBeNull();
  expect(lines).toEqual([expect.stringContaining("without the certificate")]);
  expect(() => choose({ schemaRegistry: true })).toThrow("without the certificate");
  mkdirSync(join(dataDir, "node-1", "_schemas-0"), { recursive: true });
  writeFileSync(join(dataDir, "schema-registry"), "");
  expect(() => choose()).toThrow("without the certificate");
});
