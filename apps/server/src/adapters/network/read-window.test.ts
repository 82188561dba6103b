import { expect, it } from "vitest";
import { ReadWindow } from "./read-window.ts";

it("stops each connection after one read until a window is granted, and again when it is withdrawn", () => {
  const events: string[] = [];
  const window = new ReadWindow(() => events.push("mark"));
  const read = (name: string, sizeBytes: number) => window.count(sizeBytes, () => events.push(`resume ${name}`));
  expect([read("a", 1), read("b", 1)]).toEqual([true, true]);
  window.confirm(100);
  window.confirm(100);
  expect(events.splice(0)).toEqual(["mark", "mark", "resume a", "resume b"]);

  expect([read("a", 40), events.length, read("a", 40), events.length]).toEqual([false, 0, false, 1]);
  expect(read("b", 20)).toBe(true);
  window.confirm(0);
  expect(events).not.toContain("resume b");
  window.confirm(0);
  expect(events.at(-1)).toBe("resume b");
  expect(read("a", 1)).toBe(true);
});
