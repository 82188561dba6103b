import { expect, test } from "vitest";
import { MemorySchemaLog } from "../src/index.ts";
import { serve } from "./serve.ts";

const record = (name: string, type: unknown) => ({ type: "record", name, fields: [{ name: "f", type }] });
const avro = (schema: object, ...references: [name: string, subject: string][]) => ({
  schema: JSON.stringify(schema),
  references: references.map(([name, subject]) => ({ name, subject, version: 1 })),
});

test("reveals nothing of an indirectly referenced subject that the client may not read", async () => {
  const log = new MemorySchemaLog();
  const admin = await serve(log);
  const secret = record("Pay", { type: "fixed", name: "Secret", size: 1 });
  const inlined = avro(record("Order", record("Line", secret)));
  await admin("POST /subjects/hidden/versions", avro(secret));
  await admin("POST /subjects/line/versions", avro(record("Line", "Pay"), ["Pay", "hidden"]));
  const order = avro(record("Order", "Line"), ["Line", "line"]);
  const { guid } = (await admin("POST /subjects/a/versions", order)) as { guid: string };
  await admin("POST /subjects/hidden-user/versions", avro(record("User", "Line"), ["Line", "line"]));
  expect(await admin("GET /schemas/ids/3?format=resolved")).toMatchObject({ schema: inlined.schema });

  const send = await serve(log, {
    challenge: "Basic",
    authenticate: async () => ({ filter: async (_, subjects) => subjects.filter((one) => !one?.startsWith("hidden")) }),
  });
  expect(await send("GET /schemas/ids/3")).toMatchObject(order);
  for (const path of ["subjects/a/versions/1/schema", "schemas/ids/3", `schemas/guids/${guid}`]) {
    expect(await send(`GET /${path}?format=resolved`)).toBe(40301);
  }
  expect(await send("GET /schemas?format=resolved")).toMatchObject([order, { subject: "line" }]);
  expect(await send("GET /subjects/line/versions/1/referencedby")).toEqual([3]);
  // A correct guess and a wrong one get the same response.
  for (const guess of [inlined, avro(record("Order", record("Line", "int")))]) {
    expect(await send("POST /subjects/a", guess)).toBe(40403);
    expect(await send("POST /compatibility/subjects/a/versions?verbose=true", guess)).toBe(40301);
    expect(await send("POST /subjects/a/versions", guess)).toBe(40301);
  }
  expect(await send("POST /subjects/a/versions", { metadata: {} })).toBe(40301);
  for (const subject of ["hidden", "hidden-and-missing"]) {
    expect(await send("POST /subjects/b/versions", avro(record("B", "Pay"), ["Pay", subject]))).toBe(40301);
  }
});
