import { parse, resolve } from "node:path";
import { expect, it } from "vitest";
import { requireOutside } from "./target-directory.ts";

it("compares whole directory names, also when Kafka's directory is the root", () => {
  const target = resolve("kafka-copy");
  expect(() => requireOutside(target, [{ path: resolve("kafka") }])).not.toThrow();
  expect(() => requireOutside(target, [{ path: parse(target).root }])).toThrow(/inside Kafka's directory/);
});
