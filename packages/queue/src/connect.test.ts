import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { publicError } from "./connect.ts";

it("keeps an error from another realm, as Node.js throws them under Jest", () => {
  const error = runInNewContext('new Error("ENOENT")');
  expect(publicError(error)).toBe(error);
});
