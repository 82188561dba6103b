import { expect, test } from "vitest";
import { editableValue, inUnits, parseSetting } from "./setting-units.ts";

test.each([
  ["retention.ms", "259200000", "3 days", "3 days"],
  ["retention.ms", "260000000", "about 3 days 13 min", "260000000"],
  ["retention.ms", "216000000", "2 days 12 h", "2 days 12 h"],
  ["retention.bytes", "-1", "unlimited", "unlimited"],
  ["local.retention.ms", "-2", null, "-2"],
  ["flush.ms", "9223372036854775807", "unlimited", "9223372036854775807"],
  ["segment.bytes", "1073741824", "1.0 GiB", "1.0 GiB"],
  ["log.retention.hours", "168", "7 days", "7 days"],
  ["leader.replication.throttled.rate", "10485760", "10 MiB/s", "10 MiB/s"],
  ["min.insync.replicas", "2", null, "2"],
])("shows %s=%s as %s, and does not round it for editing", (name, value, shown, editable) => {
  expect(inUnits(name, value)).toBe(shown);
  expect(editableValue(name, value)).toBe(editable);
  expect(parseSetting(name, editable)).toBe(value);
});

test.each([
  ["retention.ms", " 1d12h ", "129600000"],
  ["retention.ms", "86,400,000", "86400000"],
  ["retention.ms", "1 GiB", null],
  ["retention.ms", "1.5", null],
  ["retention.ms", "", null],
  ["segment.bytes", "7 days", null],
  ["segment.bytes", "unlimited", null],
  ["log.retention.hours", "90 min", null],
])("parses %s=%j as %s", (name, text, value) => {
  expect(parseSetting(name, text)).toBe(value);
});
