import { expect, test } from "vitest";
import { RegistryClient } from "../src/serde/index.ts";
import { serve } from "./serve.ts";

test.each([
  [{ normalize: true }, { compatibilityLevel: "BACKWARD", compatibilityPolicy: "LENIENT", normalize: true }],
  [{ compatibilityPolicy: "STRICT" }, { compatibilityLevel: "BACKWARD", compatibilityPolicy: "STRICT" }],
  [{}, 40408],
])("resetting the level keeps the other settings: %j", async (others, expected) => {
  const send = await serve();
  const client = new RegistryClient(async ({ method, path, body }) => ({
    status: 200,
    body: JSON.stringify(await send(`${method} ${path}`, body && JSON.parse(body))),
  }));
  await send("PUT /config", { compatibilityPolicy: "LENIENT" });
  await send("PUT /config/a", { compatibility: "FULL", ...others });
  await client.resetCompatibility("a");
  expect(await send("GET /config/a")).toEqual(expected);
});
