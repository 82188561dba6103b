import { expect, it } from "vitest";
import { parseOffsetSpec } from "./offset-spec.ts";

it.each([
  ["start", { kind: "start" }],
  ["Earliest", { kind: "start" }],
  ["latest", { kind: "end" }],
  ["17", { kind: "offset", offset: 17 }],
  ["2026-01-31T12:00:00Z", { kind: "time", timestamp: Date.UTC(2026, 0, 31, 12) }],
  ["2026-01-31", { kind: "time", timestamp: Date.UTC(2026, 0, 31) }],
])("understands %s", (text, place) => expect(parseOffsetSpec(text)).toEqual(place));

it.each(["yesterday", "", "-1", "1.5", "2026-13-01", "99999999999999999999"])(
  "rejects %j as an offset specification",
  (text) => {
    expect(parseOffsetSpec(text)).toBeNull();
  },
);
