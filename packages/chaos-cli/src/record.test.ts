import { describe, expect, it } from "vitest";
import { makeRecord, readRecord } from "./record.ts";
import type { CommittedRecord } from "./transactions/committed-fetch.ts";

function delivered(id: number, change: Partial<CommittedRecord> = {}): CommittedRecord {
  const { key, value, headers } = makeRecord(id, "r");
  return {
    key: typeof key === "string" ? Buffer.from(key) : null,
    value,
    headers: Object.entries(headers ?? {}).map(([name, text]) => ({ key: name, value: Buffer.from(String(text)) })),
    offset: 0,
    ...change,
  };
}

describe("readRecord", () => {
  it("recognizes every record that makeRecord creates", () => {
    for (let id = 0; id < 20; id++) expect(readRecord(delivered(id), "r")).toEqual({ id, intact: true });
  });

  it("creates records with and without keys and headers", () => {
    const records = Array.from({ length: 12 }, (_, id) => makeRecord(id, "r"));
    expect(new Set(records.map(({ key, headers }) => `${key !== null} ${headers !== undefined}`)).size).toBe(4);
  });

  it("detects a changed key or header", () => {
    expect(readRecord(delivered(6, { key: null }), "r")).toEqual({ id: 6, intact: false });
    expect(readRecord(delivered(6, { headers: [] }), "r")).toEqual({ id: 6, intact: false });
    expect(readRecord(delivered(1, { key: Buffer.from("k") }), "r")).toEqual({ id: 1, intact: false });
  });

  it("ignores records of other runs", () => {
    expect(readRecord(delivered(1), "other")).toBeUndefined();
    expect(readRecord(delivered(1, { value: "" }), "r")).toBeUndefined();
    expect(readRecord(delivered(1, { value: "record x" }), "r")).toBeUndefined();
  });
});
