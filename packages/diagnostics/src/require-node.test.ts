import { expect, it } from "vitest";
import { requireNode } from "./require-node.ts";

it.each(["24.24.1", "26.13.1"])("rejects Node.js %s", (node) => {
  expect(() => requireNode({ node })).toThrow(`needs Node.js 26.14 or newer; this is ${node}`);
});

it.each([{ node: "26.14.0" }, { node: "27.0.0" }, { node: "24.3.0", bun: "1.5.0" }, { node: "24.2.0", deno: "2.9.0" }])(
  "accepts %j",
  (versions) => expect(() => requireNode(versions)).not.toThrow(),
);
