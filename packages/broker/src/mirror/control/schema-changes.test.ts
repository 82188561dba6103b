import { describe, expect, it } from "vitest";
import { type Entries, entriesOf, inBatches, planChanges } from "./schema-changes.ts";

function version(subject: string, id: number, schema: string, deleted = false): [string, string] {
  const value = { subject, version: 1, id, schema, deleted };
  return [JSON.stringify({ keytype: "SCHEMA", subject, version: 1 }), JSON.stringify(value)];
}

/** Returns the copy after the changes, or the reason for stopping. */
function follow(local: [string, string][], source: [string, string][]): Entries | string {
  const changes = planChanges(new Map(local), new Map(source));
  return typeof changes === "string" ? changes : entriesOf(changes, new Map(local));
}

describe("planChanges", () => {
  it("removes settings, but only soft-deletes versions, and does that once", () => {
    const deleted = new Map([version("a", 1, "x", true)]);
    expect(follow([version("a", 1, "x"), ['{"keytype":"CONFIG"}', "{}"]], [])).toEqual(deleted);
    expect(planChanges(deleted, new Map())).toEqual([]);
  });

  it("replaces a version only if its id remains", () => {
    const [old, replacement] = [version("a", 1, "x"), version("a", 2, "y")];
    expect(follow([old], [replacement])).toContain("has replaced version 1 of subject a, the last one with id 1");
    const other = version("b", 1, "x", true);
    expect(follow([old, other], [replacement])).toEqual(new Map([replacement, other]));
  });

  it("accepts an id that the source itself has for two schemas", () => {
    const both = [version("a", 1, "x"), version("b", 1, "y")];
    expect(follow(both.slice(0, 1), both)).toEqual(new Map(both));
    expect(follow(both.slice(0, 1), both.slice(1))).toContain("has given id 1 to another schema");
  });
});

it("divides records into batches of a limited size", () => {
  const records = [100, 100, 900, 1].map((size) => ({ key: new Uint8Array(1), value: new Uint8Array(size * 1024) }));
  expect(Array.from(inBatches(records), ({ length }) => length)).toEqual([3, 1]);
});
