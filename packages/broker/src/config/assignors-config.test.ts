import { expect, it } from "vitest";
import { assignorsConfig } from "./assignors-config.ts";

const PACKAGE = "org.apache.kafka.coordinator.group.assignor";

it.each([
  [assignorsConfig.default, ["uniform", "range"]],
  ["range", ["range"]],
  [`${PACKAGE}.RangeAssignor, ${PACKAGE}.UniformAssignor,range`, ["range", "uniform"]],
])("group.consumer.assignors accepts %s", (text, value) => {
  expect(assignorsConfig.parse(text)).toEqual({ ok: true, value });
});

it.each([
  ["range,com.example.Custom", "unknown assignor com.example.Custom; use uniform or range"],
  [" , ", "must list uniform, range or both"],
])("group.consumer.assignors rejects %s", (text, problem) => {
  expect(assignorsConfig.parse(text)).toEqual({ ok: false, problem: expect.stringContaining(problem) });
});
