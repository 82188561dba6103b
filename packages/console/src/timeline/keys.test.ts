import { expect, test } from "vitest";
import { keyActionOf } from "./keys.ts";

const press = (key: string, held = {}) =>
  keyActionOf({ key, shiftKey: false, ctrlKey: false, metaKey: false, altKey: false, ...held });

test("arrow keys step between events, and pan with Shift", () => {
  expect(press("ArrowRight")).toEqual({ kind: "step", by: 1 });
  expect(press("ArrowLeft", { shiftKey: true })).toMatchObject({ kind: "move", share: -0.1 });
  expect([press("+"), press("-"), press("0")].map((action) => action?.kind)).toEqual(["zoom", "zoom", "all"]);
});

test("browser shortcuts are not intercepted", () => {
  expect([
    press("Tab"),
    press("ArrowDown"),
    press("-", { ctrlKey: true }),
    press("ArrowLeft", { altKey: true }),
  ]).toEqual([undefined, undefined, undefined, undefined]);
});
