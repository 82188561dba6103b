import { expect, onTestFinished, test, vi } from "vitest";
import { readFrame } from "./framing.ts";
import { RecordCodec } from "./record-codec.ts";
import { RegistryClient } from "./registry-client.ts";

function codecOf(responses: Record<string, object>) {
  const paths: string[] = [];
  const client = new RegistryClient(async ({ path }) => {
    paths.push(path);
    const found = responses[path];
    return { status: found ? 200 : 404, body: JSON.stringify(found ?? { error_code: 40403, message: "not found" }) };
  });
  return { paths, codec: new RecordCodec(client) };
}

const MONEY = "/subjects/money/versions/2?deleted=true";
const references = [{ name: "Money", subject: "money", version: 2 }];
const record = (name: string, type: string) => JSON.stringify({ type: "record", name, fields: [{ name: "n", type }] });

test("resolves references, and fetches a schema once", async () => {
  const { codec, paths } = codecOf({
    "/schemas/ids/7": { schema: record("Order", "Money"), references },
    [MONEY]: { schema: record("Money", "long") },
  });
  const json = '{"n":{"n":9223372036854775807}}';
  const frame = readFrame({ key: null, value: (await codec.encoder(7))(json), headers: [] }, "value")!;
  expect(await codec.decode(frame)).toEqual({ schemaType: "AVRO", json });
  expect(paths).toEqual(["/schemas/ids/7", MONEY]);
  await expect(codec.encoder(7, "Order")).rejects.toThrow("only Protobuf has message names");
});

test("rejects a custom schema type of another registry", async () => {
  const { codec } = codecOf({ "/schemas/ids/7": { schemaType: "XML", schema: "<schema/>" } });
  await expect(codec.encoder(7)).rejects.toThrow('unsupported schema type "XML"');
});

test("rejects a cycle of references", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { schema: '"int"', references },
    [MONEY]: { schema: '"int"', references },
  });
  await expect(codec.encoder(7)).rejects.toThrow("version 2 of money references itself");
});

test("caches a failure only briefly", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const responses: Record<string, object> = {};
  const { codec } = codecOf(responses);
  const frame = { schema: { guid: "g" }, payload: Uint8Array.of(2) };
  await expect(codec.decode(frame)).rejects.toThrow("not found");
  responses["/schemas/guids/g"] = { schema: '"int"' };
  await expect(codec.decode(frame)).rejects.toThrow("not found");
  vi.setSystemTime(Date.now() + 10_000);
  expect((await codec.decode(frame)).json).toBe("1");
});

test("an alias on a referenced subject does not change a schema", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { schema: record("Order", "Money"), references },
    [MONEY]: { subject: "other", schema: record("Money", "string") },
    "/schemas?deleted=true&subjectPrefix=money": [{ subject: "money", version: 2, schema: record("Money", "long") }],
  });
  expect((await codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0) })).json).toBe('{"n":{"n":0}}');
});

test("an alias does not stand in for a lost reference", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { schema: record("Order", "Money"), references },
    [MONEY]: { subject: "other", schema: record("Money", "string") },
    "/schemas?deleted=true&subjectPrefix=money": [],
  });
  await expect(codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0) })).rejects.toThrow("does not exist");
});
