import { expect, it } from "vitest";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { unlessGone } from "./unless-gone.ts";

const failing = (code: string) => () => {
  throw Object.assign(new Error(`${code}: /data/file`), { code });
};

it("returns the dump's result", () => {
  expect(unlessGone(() => 7, {}, new RecordedOutput())).toBe(7);
});

it("prints a note and ends the dump if a file disappears", () => {
  const output = new RecordedOutput();
  expect(unlessGone(failing("ENOENT"), {}, output)).toBeNull();
  expect(output.lines).toEqual([expect.stringMatching(/^note: the node renamed or removed a file .*ENOENT/)]);
  expect(unlessGone(failing("ENOENT"), { json: true }, output)).toBeNull();
  expect(JSON.parse(output.lines[1]!)).toMatchObject({ kind: "note" });
});

it("rethrows any other error", () => {
  expect(() => unlessGone(failing("EIO"), {}, new RecordedOutput())).toThrow("EIO");
});
