import { expect, it } from "vitest";
import { RecordedOutput } from "../../../test/storage-directory.ts";
import { unlessRemoved } from "./unless-removed.ts";

const failing = (code: string) => () => {
  throw Object.assign(new Error(`${code}: /data/file`), { code });
};

it("returns the dump's result", () => {
  expect(unlessRemoved(() => 7, {}, new RecordedOutput())).toBe(7);
});

it("prints a note and ends the dump if a file disappears", () => {
  const output = new RecordedOutput();
  expect(unlessRemoved(failing("ENOENT"), {}, output)).toBeNull();
  expect(output.lines).toEqual([expect.stringMatching(/^note: the node renamed or removed a file .*ENOENT/)]);
  expect(unlessRemoved(failing("ENOENT"), { json: true }, output)).toBeNull();
  expect(JSON.parse(output.lines[1]!)).toMatchObject({ kind: "note" });
});

it("rethrows any other error", () => {
  expect(() => unlessRemoved(failing("EIO"), {}, new RecordedOutput())).toThrow("EIO");
});
