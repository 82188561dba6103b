import { expect, it } from "vitest";
import { parseOffsetSpec } from "./offset-spec.ts";

it.each([
  ["start", { kind: "start" }],
  ["Earliest", { kind: "start" }],
  ["latest", { kind: "end" }],
  ["17", { kind: "offset", offset: 17 }],
  ["2026-01-31T12:00:00Z", { kind: "time", timestamp: Date.UTC(2026, 0, 31, 12) }],
  ["2026-01-31", { kind: "time", timestamp: Date.UTC(2026, 0, 31) }],
])("understands %s", (text, position) => expect(parseOffsetSpec(text)).toEqual(position));

it.each([
  ["250ms", 250],
  ["90s", 90_000],
  ["-5m", 300_000],
  ["1.5h", 5_400_000],
  ["1d12h", 129_600_000],
  ["9999w", Date.UTC(2026, 0, 31)],
])("counts the age %s back from now, but not before 1970", (text, ms) => {
  const nowMs = Date.UTC(2026, 0, 31);
  expect(parseOffsetSpec(text, nowMs)).toEqual({ kind: "time", timestamp: nowMs - ms });
});

it.each([
  "yesterday",
  "constructor",
  "1h30",
  "1M",
  "h",
  "",
  "-1",
  "1.5",
  "2026-02-30",
  "2026-01-31T12:00:00",
  "99999999999999999999",
])("rejects %j as an offset specification", (text) => {
  expect(parseOffsetSpec(text)).toBeNull();
});
