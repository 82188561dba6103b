import { expect, test } from "vitest";
import { parseJsonSchema } from "../../../../packages/schema-registry/src/formats/json-schema/index.ts";
import { searchCounterexample } from "./json-counterexample.ts";
import { justifiesRejection } from "./json-differences.ts";

const source = (schema: object) => ({ text: JSON.stringify(schema), references: [] });
const untyped = { properties: { a: { type: "string" } } };

test.each([
  [{ ...untyped, type: "object" }, untyped, "excepted"],
  [{ ...untyped, type: ["object", "null"] }, untyped, "found"],
  [{ ...untyped, type: "object" }, { oneOf: [untyped] }, "found"],
  [{ oneOf: [{ type: "string" }, {}] }, { type: "string" }, "excepted"],
  [{ oneOf: [{ type: "null" }, {}] }, { type: "null" }, "excepted"],
])("only the documented verdict is justified for the reader %j", (reader, writer, expected) => {
  const evidence = searchCounterexample(source(reader), source(writer), false);
  const reasons = parseJsonSchema(source(reader)).incompatibilities(parseJsonSchema(source(writer)));
  expect(evidence).toBe(expected);
  expect(justifiesRejection([evidence], [...reasons, "another reason"])).toBe(reasons.length > 0);
});
