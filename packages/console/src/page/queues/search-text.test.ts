import { expect, test } from "vitest";
import { searchTextOf } from "./search-text.ts";

test("ignores the spaces around a search, but not those inside it", () => {
  const queries = [{ search: " a b\t" }, { search: " " }, {}];
  expect(queries.map(searchTextOf)).toEqual(["a b", "", ""]);
});
