import { expect, test } from "vitest";
import { searchTextOf } from "./search-text.ts";

test("ignores the spaces around a search, but not those inside it", () => {
  const queries = [{ search: " a b\t" }, { search: " " }, { letter: "dead-0-1" }, {}];
  expect(queries.map(searchTextOf)).toEqual(["a b", "", "dead-0-1", ""]);
});
