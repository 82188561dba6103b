import { expect, it } from "vitest";
import { withAsciiComments } from "../ascii-comments.ts";

it("replaces non-ASCII characters in comments, and keeps all positions", async () => {
  expect(await withAsciiComments("/*! © 😀 */ f(/* … */ 1); // é")).toBe("/*! ? ?? */ f(/* ? */ 1); // ?");
});

it.each(["f(/[“”]/);", "f(/é+/);", "f(String.raw`…`);", 'f("…");', "f(é);", "// a\u2028f();"])(
  "does not change the code %j",
  async (code) => expect(await withAsciiComments(code)).toBe(code),
);
