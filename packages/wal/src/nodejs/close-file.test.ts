import { expect, it } from "vitest";
import { closeFile } from "./close-file.ts";

const failing = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

it.each(["EIO", "ENOSPC", "EDQUOT"])("ignores an earlier write error (%s) reported by close", (code) => {
  expect(() => closeFile(3, failing(code))).not.toThrow();
});

it("throws for a descriptor that is not open", () => {
  expect(() => closeFile(-1)).toThrow();
  expect(() => closeFile(3, failing("EBADF"))).toThrow("EBADF");
});
