import { setImmediate } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { MemorySchemaLog } from "../src/index.ts";
import { fixed, serve } from "./serve.ts";

/** Serves subjects `s1000` to `s1599`, which share the schema with id 1. */
async function serveShared(filter: (subjects: readonly (string | null)[]) => Promise<readonly (string | null)[]>) {
  const log = new MemorySchemaLog();
  const records = Array.from({ length: 600 }, (_, at) => `s${1000 + at}`).map((subject) => ({
    key: Buffer.from(JSON.stringify({ keytype: "SCHEMA", subject, version: 1, magic: 1 })),
    value: Buffer.from(JSON.stringify({ subject, version: 1, id: 1, ...fixed(1), deleted: false })),
  }));
  await log.append(records, { logId: (await log.read(0)).logId, offset: 0 });
  return serve(log, { challenge: "Basic", authenticate: async () => ({ filter: (_, subjects) => filter(subjects) }) });
}

test("lists the subjects for one client at a time, and serves lookups meanwhile", async () => {
  let [listings, isHeld] = [0, true];
  const send = await serveShared(async (subjects) => {
    if (subjects.length > 1) listings++;
    while (subjects.length > 1 && isHeld) await setImmediate();
    return subjects;
  });
  const lists = [send("GET /subjects?limit=1"), send("GET /subjects?limit=1")];
  await vi.waitFor(() => expect(listings).toBeGreaterThan(0), { interval: 2 });
  const lookup = await send("GET /schemas/ids/1");
  isHeld = false;
  expect([lookup, listings]).toMatchObject([fixed(1), 1]);
  expect(await Promise.all(lists)).toEqual([["s1000"], ["s1000"]]);
});

test("checks the subjects that share a schema only until one is readable", async () => {
  let [checked, readable] = [0, "s1100"];
  const send = await serveShared(async (subjects) => {
    checked += subjects.length;
    return subjects.filter((subject) => subject === readable);
  });
  expect(await send("GET /schemas/ids/1")).toMatchObject({ subject: "s1100" });
  expect(checked).toBeLessThan(300);
  readable = "s1599";
  expect(await send("GET /schemas/ids/1")).toMatchObject({ subject: "s1599" });
  readable = "none";
  expect([await send("GET /schemas/ids/1"), await send("GET /schemas/ids/2")]).toEqual([40301, 40403]);
});
