import type { ConsumedRecord } from "@chronik/client";
import { expect, it } from "vitest";
import { chooseFormat } from "./record-format.ts";

const record: ConsumedRecord = {
  topic: "t",
  partition: 1,
  offset: 7,
  timestamp: 1000,
  key: null,
  value: Buffer.from("%k"),
  headers: [
    { key: "a", value: Buffer.from("1") },
    { key: "b", value: null },
  ],
};

it.each([
  ["%t\\t%p@%o\\n", "t\t1@7\n"],
  ["%d %d{iso}", "1000 1970-01-01T00:00:01.000Z"],
  ["[%k] %K %v %V %v{hex} %v{base64}", "[] -1 %k 2 256b JWs="],
  ['{"h": "%h"} 100%%v', '{"h": "a=1,b="} 100%v'],
])("prints the template %s", (format, printed) => expect(`${chooseFormat({ format })(record)}`).toBe(printed));

it.each([
  ["value", "no placeholder"],
  ["%x", "unknown placeholder %x"],
  ["%v{octal}", "unknown placeholder %v{octal}"],
  ["%v%", "unknown placeholder %;"],
])("rejects the template %s", (format, message) => expect(() => chooseFormat({ format })).toThrow(message));
