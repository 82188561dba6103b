import { expect, it } from "vitest";
import * as z from "zod/mini";
import { parseBody } from "./request-body.ts";

it("stops at the first invalid part of a long list, and names the entry", () => {
  let checkCount = 0;
  const schema = z.strictObject({ list: z.array(z.custom<number>((value) => ++checkCount > 0 && value === 1)) });
  const parse = (list: number[]) =>
    parseBody(Buffer.from(JSON.stringify({ list })), schema, "…", { valuesMax: 200_000 });
  expect(() => parse([...Array(1500).fill(1), ...Array(100_000).fill(2)])).toThrow("list.1500 is invalid");
  expect(checkCount).toBe(2000);
  const padded = Buffer.from(JSON.stringify({ other: Array(1001).fill(0), list: Array(100_000).fill(2) }));
  expect(() => parseBody(padded, schema, "…", { valuesMax: 200_000 })).toThrow("the body must be JSON");
  expect(checkCount).toBe(3000);
  expect(parse(Array(2500).fill(1)).list).toHaveLength(2500);
});

it("rejects too many values before it parses them, and does not count the contents of strings", () => {
  const parse = (json: string) => parseBody(Buffer.from(json), z.unknown(), "…");
  expect(() => parse("[".repeat(5001))).toThrow("more than 5000 JSON values");
  expect(() => parse(`["\\\\"${",0".repeat(5000)}]`)).toThrow("more than 5000 JSON values");
  expect(parse(JSON.stringify([`"${",".repeat(6000)}`]))).toHaveLength(1);
});
