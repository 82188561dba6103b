// Takes comparable snapshots of the process state that an embedded library could modify.
import events from "node:events";
import { readdirSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import net from "node:net";
import { tmpdir } from "node:os";
import process from "node:process";
import stream from "node:stream";
import { setImmediate } from "node:timers/promises";
import v8 from "node:v8";
import protobuf from "protobufjs/minimal.js";
import { z } from "zod";

/** Objects shared with the host program, which may use the same copies of npm libraries. */
const SHARED = { globalThis, events, net, stream, protobuf, zod: z.config() };

// Trigger the lazy initialization of Node.js and these libraries. Accessing the storage globals would print a warning.
for (const name of Object.getOwnPropertyNames(globalThis)) if (!name.endsWith("Storage")) Reflect.get(globalThis, name);
z.object({ one: z.array(z.string()) }).parse({ one: [] });
protobuf.Writer.create();
protobuf.Reader.create(new Uint8Array());

/** V8 flags cannot be read back, so record every call that sets one. */
const flags: string[] = [];
const { setFlagsFromString } = v8;
v8.setFlagsFromString = (flag) => {
  flags.push(flag);
  setFlagsFromString(flag);
};
syncBuiltinESMExports();

export async function traces(): Promise<object> {
  // The kernel closes a socket a few event loop turns after Node.js reports it closed.
  for (let turn = 0; turn < 10; turn++) await setImmediate();
  return {
    flags: [...flags],
    listeners: process.eventNames().map((name) => [String(name), process.listenerCount(name)]),
    exitCode: process.exitCode,
    resources: process.getActiveResourcesInfo().sort(),
    workingDir: process.cwd(),
    title: process.title,
    environment: { ...process.env },
    temporaryFiles: readdirSync(tmpdir()),
  };
}

/** Every property of the shared functions, and of their prototypes, by its path. */
export function sharedProperties(): Map<string, unknown> {
  const properties = new Map<string, unknown>();
  const seen = new Set<object>();
  const visit = (path: string, owner: object): void => {
    if (seen.has(owner)) return;
    seen.add(owner);
    for (const [key, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      properties.set(`${path}.${key}`, value);
      if (typeof value === "function" || (key === "prototype" && value)) visit(`${path}.${key}`, value);
    }
  };
  for (const [name, library] of Object.entries(SHARED)) visit(name, library);
  return properties;
}

/** Returns the paths of the properties that differ. */
export function changed(before: Map<string, unknown>, after: Map<string, unknown>): string[] {
  const paths = new Set([...before.keys(), ...after.keys()]);
  return [...paths].filter(
    (path) => !(before.has(path) && after.has(path) && Object.is(before.get(path), after.get(path))),
  );
}
