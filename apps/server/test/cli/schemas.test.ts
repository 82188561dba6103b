/** @module-tag long */

import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import type { Output } from "@chronik/cli";
import * as commands from "@chronik/cli/client-commands";
import {
  type ConsumeFlags,
  Interruption,
  NonBlockingOutput,
  type ProduceFlags,
  printRecords,
  writeLines,
} from "@chronik/cli/testing";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { connect } from "../../src/embedded/connect.ts";
import { startNode } from "../../src/embedded/start.ts";
import type { RunningNode } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

const ID = { name: "id", type: "long" };
const ITEM = { name: "item", type: "string", default: "" };
const avro = (...fields: object[]) => JSON.stringify({ type: "record", name: "Order", fields }, null, 2);
const ORDER = '{"id":9223372036854775807}';

let kafka: RunningNode;
let directory: string;
let notes: string[];
/** No test names the registry: the commands find it, and reuse the cluster's user and CA. */
let flags: { bootstrapServer: { host: string; port: number }[]; reference: never[] };
beforeAll(async () => {
  const security = { protocol: "SASL_SSL", mechanism: "PLAIN", username: "al", password: "pw" } as const;
  kafka = await startNode({ memory: true, schemaRegistry: true, httpControls: true, security });
  directory = mkdtempSync(join(tmpdir(), "chronik-schemas-"));
  const tlsCa = file("ca.pem", kafka.clientSettings.librdkafka["ssl.ca.pem"]!);
  const user = { saslMechanism: "PLAIN", saslUsername: "al", saslPassword: "pw", tlsCa };
  flags = { bootstrapServer: [{ host: "127.0.0.1", port: kafka.port }], reference: [], ...user };
});
afterAll(async () => {
  await kafka.close();
  rmSync(directory, { recursive: true });
});
beforeEach(() => {
  notes = [];
  const spy = vi.spyOn(process.stderr, "write").mockImplementation((text) => notes.push(String(text)) > 0);
  return () => spy.mockRestore();
});

function file(name: string, contents: string | Buffer): string {
  writeFileSync(join(directory, name), contents);
  return join(directory, name);
}

async function run(command: (output: Output) => Promise<number>, code = 0): Promise<RecordedOutput> {
  const output = new RecordedOutput();
  expect(await command(output)).toBe(code);
  return output;
}

const json = () => ({ ...flags, json: true as const });
const register = async (subject: string, name: string, text: string | Buffer, more = {}) =>
  (await run((output) => commands.registerSchema(subject, file(name, text), { ...json(), ...more }, output)))
    .objects[0];
const list = async (subject: string, more = {}) =>
  (await run((output) => commands.listSchemas([subject], { ...json(), ...more }, output))).objects;

function produce(topic: string, text: string, more: Partial<ProduceFlags>) {
  const input = { input: Readable.from([Buffer.from(text)]), interruption: new Interruption(new EventEmitter()) };
  return writeLines(topic, { ...flags, header: [], ...more }, input);
}

async function consume(topic: string, more: Partial<ConsumeFlags>, isTerminal = false) {
  const chunks: Buffer[] = [];
  const write = (_: number, bytes: Uint8Array) => chunks.push(Buffer.from(bytes)) && bytes.length;
  const code = await printRecords(
    [topic],
    { ...flags, from: { kind: "start" }, isolationLevel: "read_uncommitted", ...more },
    { output: new NonBlockingOutput({ fd: 1, write }), interruption: new Interruption(new EventEmitter()), isTerminal },
  );
  return { code, text: Buffer.concat(chunks).toString("latin1") };
}

describe("chronik schemas", () => {
  it("registers files in any encoding, and checks, compares and deletes versions", async () => {
    const first = { subject: "a", version: 1, id: expect.any(Number), schemaType: "AVRO" };
    expect(await register("a", "a.avsc", avro(ID))).toEqual({ ...first, result: "registered" });
    const windows = Buffer.from(`\ufeff${avro(ID).replaceAll("\n", "\r\n")}`, "utf16le");
    expect(await register("a", "A.JSON", windows)).toEqual({ ...first, result: "exists" });
    expect(await register("a", "a.avsc", avro(ID, ITEM), { dryRun: true })).toMatchObject({ result: "wouldRegister" });
    expect(await list("a")).toEqual([{ ...first, deleted: false }]);

    const broken = file("b.avsc", avro(ID, { name: "item", type: "string" }));
    expect((await run((output) => commands.checkSchema("a", broken, json(), output), 1)).objects).toEqual([
      { subject: "a", compatible: false, messages: expect.arrayContaining([expect.stringContaining("item")]) },
    ]);
    await register("a", "a.avsc", avro(ID, ITEM));
    const diff = await run((output) => commands.diffSchemaVersions("a", undefined, undefined, flags, output));
    expect(diff.lines.filter((line) => /^[+-]/.test(line))).toEqual([
      "--- a version 1",
      "+++ a version 2",
      '+     {"name": "item", "type": "string", "default": ""}',
    ]);
    const withFile = { ...flags, file: join(directory, "a.avsc") };
    const same = await run((output) => commands.diffSchemaVersions("a", undefined, undefined, withFile, output));
    expect(same.lines).toEqual(["no differences"]);

    await run((output) => commands.deleteSchemas("a", undefined, { ...flags, dryRun: true }, output));
    await run((output) => commands.deleteSchemas("a", "latest", { ...flags, yes: true }, output));
    expect(await list("a", { deleted: true })).toMatchObject([{ deleted: false }, { deleted: true }]);
    await run((output) => commands.deleteSchemas("a", undefined, { ...flags, yes: true, permanent: true }, output));
    await expect(list("a", { deleted: true })).rejects.toMatchObject({ code: "REFUSED" });
  });

  it.each([
    ["READONLY", "modes"],
    ["IMPORT", "modes"],
    ["READONLY", undefined],
  ])("fails a dry run that the mode %s of subject %s would reject", async (mode, owner) => {
    const changeMode = (more: object) => run((output) => commands.modeCommand(owner, { ...flags, ...more }, output));
    const dry = { ...flags, dryRun: true } as const;
    await register("modes", "m.avsc", avro(ID));
    await changeMode({ set: mode, force: true });
    try {
      expect(await register("modes", "m.avsc", avro(ID), dry)).toMatchObject({ result: "exists" });
      await expect(register("modes", "m.avsc", avro(ID, ITEM), dry)).rejects.toThrow(`is in ${mode} mode`);
      const deletion = run((output) => commands.deleteSchemas("modes", undefined, dry, output));
      if (mode === "IMPORT") await deletion;
      else await expect(deletion).rejects.toThrow(`is in ${mode} mode`);
    } finally {
      await changeMode({ reset: true });
    }
  });

  it("checks the mode of an alias's target in a dry run", async () => {
    await register("frozen", "m.avsc", avro(ID));
    await run((output) => commands.modeCommand("frozen", { ...flags, set: "READONLY" }, output));
    const body = JSON.stringify({ alias: "frozen" });
    const headers = { "content-type": "application/json" };
    const options = { method: "PUT", headers, auth: "al:pw", ca: kafka.clientSettings.librdkafka["ssl.ca.pem"] };
    const [response] = await once(request(`${kafka.schemaRegistryUrl}/config/nickname`, options).end(body), "response");
    expect(response.resume().statusCode).toBe(200);
    for (const more of [{ dryRun: true }, {}]) {
      await expect(register("nickname", "m.avsc", avro(ID, ITEM), more)).rejects.toThrow(/frozen is in read-?only/i);
    }
  });

  it("sets and resets the settings of a subject", async () => {
    const level = async (more: object) =>
      (await run((output) => commands.compatibilityCommand("b", { ...json(), ...more }, output))).objects;
    expect(await level({ set: "FULL" })).toEqual([{ subject: "b", compatibility: "FULL", inherited: false }]);
    expect(await level({ reset: true })).toEqual([{ subject: "b", compatibility: "BACKWARD", inherited: true }]);
    await run((output) => commands.modeCommand("b", { ...flags, set: "READONLY" }, output));
    await expect(register("b", "b.avsc", avro(ID))).rejects.toThrow(/read.?only/i);
  });

  it("does not send the cluster's credentials to a registry on another host", async () => {
    const elsewhere = {
      bootstrapServer: [{ host: "kafka.invalid", port: 9092 }],
      schemaRegistry: kafka.schemaRegistryUrl,
    };
    await expect(list("a", elsewhere)).rejects.toThrow(
      "credentials were not sent, because 127.0.0.1 is not a bootstrap",
    );
  });
});

describe("records with a schema", () => {
  beforeAll(async () => {
    await register("orders-key", "key.avsc", '"string"');
    await register("orders-value", "order.avsc", avro(ID));
    const lines = `{"key":"al","value":${ORDER}}\n{"key":"17","value":null}`;
    await produce("orders", lines, { json: true, encode: true, encodeKey: true });
  });

  it("are decoded with --decode and on a terminal, but not in a pipe", async () => {
    const decoded = { code: 0, text: `"al"=${ORDER}\n"17"=\n` };
    expect(await consume("orders", { keySeparator: "=", decode: true })).toEqual(decoded);
    expect(await consume("orders", { keySeparator: "=" }, true)).toEqual(decoded);
    const stored = Buffer.from((await kafka.records("orders"))[0]!.valueBytes!).toString("latin1");
    expect((await consume("orders", {})).text).toBe(`${stored}\n\n`);
    expect((await consume("orders", { decode: false }, true)).text).not.toContain("id");
  });

  it("are copied exactly with their decoded fields, or encoded again with another schema", async () => {
    const { text } = await consume("orders", { json: true, decode: true });
    expect(text).toContain(`"type":"AVRO"},"valueDecoded":${ORDER}}\n`);
    await produce("copy", text, { json: true });
    expect((await consume("copy", { json: true, decode: true })).text).toBe(text.replaceAll('"orders"', '"copy"'));
    await register("wider", "order.avsc", avro(ID, ITEM));
    await produce("wider", text, { json: true, subject: "wider" });
    expect((await consume("wider", { decode: true })).text).toBe('{"id":9223372036854775807,"item":""}\n\n');
    await expect(produce("copy", '{"valueDecoded":1}', { json: true })).rejects.toThrow("add --encode");
  });

  it("keep their Protobuf message in another schema, unless --message names one", async () => {
    const events = (...names: string[]) =>
      `syntax = "proto3"; package p; ${names.map((name) => `message ${name} { string id = 1; }`).join(" ")}`;
    await register("events-value", "events.proto", events("Created", "Canceled"));
    await register("moved-value", "events.proto", events("Paid", "Created", "Canceled"));
    await register("paid-value", "events.proto", events("Paid"));
    await produce("events", '{"id":"1"}', { message: "Canceled" });
    await produce("events", '{"id":"2"}', { encode: true });
    const { text } = await consume("events", { json: true, decode: true });
    await produce("moved", text, { json: true, encode: true });
    await produce("moved", text, { json: true, message: "Paid" });
    const moved = await consume("moved", { json: true, decode: true });
    expect(moved.text.match(/(?<="message":"p\.)\w+/g)).toEqual(["Canceled", "Created", "Paid", "Paid"]);
    await expect(produce("paid", text, { json: true, encode: true })).rejects.toThrow('no message "p.Canceled"');
  });

  it("fail with one message if they have a Protobuf field that their schema does not declare", async () => {
    const { id } = (await register("extra-value", "extra.proto", "message M { optional int32 a = 1; }")) as {
      id: number;
    };
    const value = String.fromCharCode(0, 0, 0, 0, id, 0, 8, 1, 16, 2);
    await kafka.createTopic({ name: "extra", records: [value, value] });
    expect(await consume("extra", { decode: true })).toEqual({ code: 1, text: '{"a":1}\n{"a":1}\n' });
    expect(notes.filter((line) => line.includes("omits field 2 of M"))).toHaveLength(1);
    const { code, text } = await consume("extra", { decode: true, json: true });
    expect([code, text.includes("valueDecoded")]).toEqual([1, false]);
    await expect(produce("extra", text, { json: true, encode: true })).rejects.toThrow(/not decoded.*field 2 of M/);
  });

  it("stop produce at the first line that does not match, and create no topic without a schema", async () => {
    await expect(produce("bad", '{"id":1}\n{"id":"x"}\n{"id":3}', { subject: "orders-value" })).rejects.toThrow(
      /^line 2: cannot encode the value: .*\bid\b.*; 1 record was written$/,
    );
    await expect(produce("none", "1", { encode: true })).rejects.toThrow("none-value");
    await expect(kafka.records("none")).rejects.toThrow();
  });

  it("are printed unchanged and reported if their schema is unknown", async () => {
    await kafka.createTopic({ name: "mixed", records: ["text", "\0\0\0ZZdata"] });
    expect(await consume("mixed", { decode: true })).toEqual({ code: 1, text: "text\n\0\0\0ZZdata\n" });
    expect(notes[0]).toContain("cannot decode the value at mixed-0 offset 1 (schema id 23130)");
    expect((await consume("mixed", {}, true)).code).toBe(0);
    await expect(kafka.records("mixed", { decode: true })).rejects.toThrow(
      "cannot decode the value at mixed-0 offset 1",
    );
    expect(await kafka.records("mixed", { decode: "key" })).toHaveLength(2);
  });

  it("are decoded by records(), also over HTTP", async () => {
    for (const controls of [kafka, await connect(kafka.controlUrl!)]) {
      const [first, second] = await controls.untilRecords<{ id: string }>("orders", 2, {
        decode: true,
        timeoutMs: 60_000,
      });
      expect([first!.key, first!.value.id, second!.value]).toEqual(["al", "9223372036854775807", null]);
      expect(first!.valueBytes![0]).toBe(0);
    }
  });
});

describe("Avro logical types", () => {
  const SALES = ['{"amount":125.94,"day":"2022-01-08"}', '{"amount":12345678901234567.89,"day":"1970-01-01"}'].join(
    "\n",
  );
  const sale = (scale: number) =>
    avro(
      { name: "amount", type: { type: "bytes", logicalType: "decimal", precision: 30, scale } },
      { name: "day", type: { type: "int", logicalType: "date" } },
    );
  const subject = "sales-value";
  beforeAll(async () => {
    await register(subject, "sale.avsc", sale(2));
    await produce("sales", SALES, { subject });
  });

  it("are readable, except in --json output, and both forms are encoded to the same bytes", async () => {
    expect((await consume("sales", { decode: true })).text).toBe(`${SALES}\n`);
    // The bytes of 125.94 look like another decimal.
    const underlying = '{"amount":"12","day":19000}';
    expect((await consume("sales", { decode: true, logicalTypes: false })).text).toContain(underlying);
    const { text } = await consume("sales", { decode: true, json: true, maxMessages: 1 });
    expect(text).toContain(`"valueDecoded":${underlying}`);
    await produce("sales-copy", text, { json: true, subject });
    await produce("sales-copy", underlying, { subject, logicalTypes: false });
    await produce("sales-copy", '{"amount":"125.94","day":19000}', { subject, logicalTypes: true });
    await expect(produce("sales-copy", underlying, { subject })).rejects.toThrow("could be a decimal or its bytes");
    const { valueBytes } = (await kafka.records("sales"))[0]!;
    expect((await kafka.records("sales-copy")).map((record) => record.valueBytes)).toEqual(Array(3).fill(valueBytes));
  });

  it("are readable in a template only on a terminal or on request", async () => {
    const template = { decode: true, format: "%v", maxMessages: 1 };
    expect((await consume("sales", template)).text).toBe('{"amount":"12","day":19000}');
    expect((await consume("sales", template, true)).text).toContain("125.94");
    expect((await consume("sales", { ...template, logicalTypes: true })).text).toContain("125.94");
  });

  it("are bytes in a decoded field only if it matches the stored value", async () => {
    const { text } = await consume("sales", { decode: true, json: true, maxMessages: 1 });
    const edited = text.replace('"amount":"12"', '"amount":"13"');
    await register(
      "quotes-value",
      "quote.avsc",
      avro({ name: "amount", type: "string" }, { name: "day", type: "int" }),
    );
    await produce("quotes", '{"amount":"12.34","day":1}', { encode: true });
    const converted = (await consume("quotes", { decode: true, json: true })).text;
    for (const line of ['{"valueDecoded":{"amount":"12.34","day":1}}', edited, converted]) {
      await expect(produce("edited", line, { json: true, subject })).rejects.toThrow("write a number without quotes");
    }
    await produce("edited", edited, { json: true, subject, logicalTypes: false });
  });

  it("keep their value in a schema with another scale", async () => {
    await register("finer-value", "sale.avsc", sale(3));
    const { text } = await consume("sales", { decode: true, json: true, logicalTypes: true });
    await produce("finer", text, { json: true, encode: true });
    expect((await consume("finer", { decode: true })).text).toContain('{"amount":125.940,');
  });

  it("are rejected in their underlying form if the other schema has another scale or time unit", async () => {
    await register("coarser-value", "sale.avsc", sale(1));
    const { text } = await consume("sales", { decode: true, json: true });
    for (const flags of [{}, { logicalTypes: false }]) {
      await expect(produce("coarser", text, { json: true, encode: true, ...flags })).rejects.toThrow(
        /\$\.amount was decoded as decimal with scale 2, .* scale 1; .* --logical/,
      );
    }
    const times = (unit: string) => ({ type: "array", items: { type: "long", logicalType: `timestamp-${unit}` } });
    await register("millis-value", "times.avsc", avro({ name: "at", type: times("millis") }));
    await register("micros-value", "times.avsc", avro({ name: "at", type: ["null", times("micros")] }));
    await produce("millis", '{"at":[1700000000000]}', { encode: true });
    const millis = (await consume("millis", { decode: true, json: true })).text;
    await expect(produce("micros", millis, { json: true, encode: true })).rejects.toThrow(
      "$.at[] was decoded as timestamp-millis",
    );
    expect([await kafka.records("coarser"), await kafka.records("micros")]).toEqual([[], []]);
  });

  it("are never stored as the characters of an unquoted number", async () => {
    await register("price-value", "price.avsc", '{"type":"bytes","logicalType":"decimal","precision":30,"scale":2}');
    for (const more of [{ encode: true }, { encode: true, logicalTypes: false }] as const) {
      await expect(produce("price", "1.234", more)).rejects.toThrow("after the point");
      await expect(produce("price", "12·34", more)).rejects.toThrow("is not a decimal such as 12.34");
    }
    await expect(produce("price", '"12·34"', { encode: true })).rejects.toThrow("write a number without quotes");
    await expect(produce("price", '{"valueDecoded":1.234}', { encode: true, json: true })).rejects.toThrow(
      "after the point",
    );
  });

  it("are explained if text without quotes is invalid", async () => {
    await register("day-value", "day.avsc", '{"type":"int","logicalType":"date"}');
    await expect(produce("day", "2024-02-30", { encode: true })).rejects.toThrow("not a date or time that exists");
  });

  it("are readable in records() on request, also over HTTP", async () => {
    expect((await kafka.records("sales", { decode: true }))[0]!.value).toEqual({ amount: "12", day: 19000 });
    for (const controls of [kafka, await connect(kafka.controlUrl!)]) {
      const records = await controls.records("sales", { decode: true, logicalTypes: true });
      expect(records.map(({ value }) => value)).toEqual([
        { amount: 125.94, day: "2022-01-08" },
        { amount: "12345678901234567.89", day: "1970-01-01" },
      ]);
    }
  });
});
