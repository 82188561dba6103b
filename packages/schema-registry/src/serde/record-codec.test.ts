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
  const warnings: string[] = [];
  return { paths, warnings, codec: new RecordCodec(client, { onAmbiguity: (warning) => warnings.push(warning) }) };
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
  const { warnings, codec } = codecOf({
    "/schemas/ids/7": { schema: record("Order", "Money"), references },
    [MONEY]: { subject: "other", schema: record("Money", "string") },
    "/schemas?deleted=true&subjectPrefix=money": [{ subject: "money", version: 2, schema: record("Money", "long") }],
  });
  expect((await codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0) })).json).toBe('{"n":{"n":0}}');
  expect(warnings).toEqual([expect.stringContaining('id 7 references the alias "money"')]);
});

test("an alias does not stand in for a lost reference", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { schema: record("Order", "Money"), references },
    [MONEY]: { subject: "other", schema: record("Money", "string") },
    "/schemas?deleted=true&subjectPrefix=money": [],
  });
  await expect(codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0) })).rejects.toThrow("does not exist");
});

test.each([1, 2])("uses the nearest version of a file, and warns if there is another: %i", async (version) => {
  const to = (subject: string, version: number) => ({ name: `${subject}.proto`, subject, version });
  const schema = 'import "l.proto"; import "d.proto"; message T { optional D d = 1; }';
  const { codec, warnings } = codecOf({
    "/schemas/ids/7": { schemaType: "PROTOBUF", schema, references: [to("l", 1), to("d", version)] },
    "/subjects/l/versions/1?deleted=true": { schema: 'import "d.proto"; message L {}', references: [to("d", 1)] },
    "/subjects/d/versions/1?deleted=true": { schema: "message D { optional int32 v1 = 1; }" },
    "/subjects/d/versions/2?deleted=true": { schema: "message D { optional int32 v2 = 1; }" },
  });
  const { json } = await codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0, 10, 2, 8, 5) });
  expect(json).toBe(`{"d":{"v${version}":5}}`);
  expect(warnings).toEqual(version === 1 ? [] : [expect.stringContaining('two schemas named "d.proto"')]);
});

test("warns if two Protobuf files declare one type", async () => {
  const references = [1, 2].map((version) => ({ name: `${version}.proto`, subject: "d", version }));
  const { codec, warnings } = codecOf({
    "/schemas/ids/7": { schemaType: "PROTOBUF", schema: "message T {}", references },
    "/subjects/d/versions/1?deleted=true": { schema: "package p; message D { optional int32 a = 1; }" },
    "/subjects/d/versions/2?deleted=true": { schema: "package p; message D { optional sint32 a = 1; }" },
  });
  await codec.encoder(7);
  expect(warnings).toEqual([expect.stringContaining('two declarations of "p.D"')]);
});

test("the subject selects among schemas with one id, and is ignored if it lacks the id", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { schema: '"int"' },
    "/schemas/ids/7?subject=b": { schema: '"boolean"' },
  });
  const frame = { schema: { id: 7 }, payload: Uint8Array.of(0) };
  expect((await codec.decode(frame, { subject: "a" })).json).toBe("0");
  expect((await codec.decode(frame, { subject: "b" })).json).toBe("false");
  expect((await codec.messageEncoder(7, { subject: "b" }))("true", undefined).at(-1)).toBe(1);
});

test("resolves references in the context of their schema", async () => {
  const { codec } = codecOf({
    "/schemas/ids/7": { subject: ":.x:orders", schema: record("Order", "Money"), references },
    [MONEY]: { schema: record("Money", "string") },
    [MONEY.replace("money", "%3A.x%3Amoney")]: { subject: ":.x:money", schema: record("Money", "long") },
  });
  expect((await codec.decode({ schema: { id: 7 }, payload: Uint8Array.of(0) })).json).toBe('{"n":{"n":0}}');
});
