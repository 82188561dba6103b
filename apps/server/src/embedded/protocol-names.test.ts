import { readFileSync } from "node:fs";
import { apis, type ErrorName } from "@chronik/kafka-protocol";
import { expect, expectTypeOf, test } from "vitest";
import type { KnownErrorName } from "./protocol-names.ts";
import type { KafkaControls } from "./types.ts";

test("the API names for completion are those of the protocol package", () => {
  const source = readFileSync(new URL("./protocol-names.ts", import.meta.url), "utf8");
  const listed = /KnownApiName =([^;]*);/.exec(source)![1]!.match(/\w+/g);
  expect(listed).toEqual([...apis.values()].map(({ name }) => name));
});

test("the error names for completion are those of the protocol package, and any string compiles", () => {
  expectTypeOf<KnownErrorName>().toEqualTypeOf<ErrorName>();
  expectTypeOf<[string, string]>().toExtend<Parameters<KafkaControls["failNext"]>>();
});
