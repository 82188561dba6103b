import { expect, it } from "vitest";
import { withDeprecatedFields } from "./deprecated.ts";

it.each([
  ["corruption", "damage"],
  ["dataDir", "dataFolder"],
  ["directory", "folder"],
  ["obsoleteCorruption", "idleDamage"],
  ["truncateOffset", "cutOffset"],
  ["valid", "isAccepted"],
])("JSON output repeats %s under its released name %s", (name, released) => {
  expect(withDeprecatedFields({ [name]: null, other: 1 })).toEqual({ [name]: null, [released]: null, other: 1 });
});
