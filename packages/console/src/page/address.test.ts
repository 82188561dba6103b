import { expect, test } from "vitest";
import { linkTo, parseAddress, pathSegment, queryText } from "./address.ts";

test("links round-trip for names with any characters", () => {
  const path = ["groups", "a/b?c#d %2f <é>"];
  const query = { search: "x&y=1 +2", record: "3:1204" };
  expect(parseAddress(linkTo(path, query))).toEqual({ path, query });
});

test("omits empty query values", () => {
  expect(linkTo(["topics"], { search: "", from: undefined })).toBe("#/topics");
  expect(queryText({ offset: 0, search: undefined })).toBe("?offset=0");
});

test("parses a truncated address as far as possible", () => {
  expect(parseAddress("")).toEqual({ path: [], query: {} });
  expect(parseAddress("#/topics/100%")).toEqual({ path: ["topics", "100%"], query: {} });
  expect(parseAddress("#/topics/orders?search=a?b")).toEqual({ path: ["topics", "orders"], query: { search: "a?b" } });
});

test("every name has its own path segment, which a browser leaves unchanged", () => {
  const paths = [".", "..", "...", "$.", "%2e", "a/.."].map((name) => `/api/groups/${pathSegment(name)}/offsets`);
  expect(paths.map((path) => new URL(path, "http://localhost").pathname)).toEqual(paths);
  expect(new Set(paths).size).toBe(paths.length);
});
