import { expect, it } from "vitest";
import { safetyNearMiss } from "./safety-names.ts";

it.each([
  ["log.retention.days", "log.retention.hours"],
  ["log.retention.hour", "log.retention.hours"],
  ["log.retension.ms", "log.retention.ms"],
  ["log_retention_ms", "log.retention.ms"],
  ["log.retention.size", "log.retention.bytes"],
  ["log.cleaner.policy", "log.cleanup.policy"],
  ["min.in.sync.replicas", "min.insync.replicas"],
  ["default.replication.factors", "default.replication.factor"],
  ["offset.topic.replication.factor", "offsets.topic.replication.factor"],
  ["remote.storage.uri", "remote.storage.url"],
  ["remote.backup.retention.days", "remote.backup.retention.ms"],
])("%s is meant as %s, in a file or a variable", (name, meant) => {
  expect(safetyNearMiss(name, { isVariable: false })).toBe(meant);
  expect(safetyNearMiss(name, { isVariable: true })).toBe(meant);
});

it.each([
  ["retention.ms", "log.retention.ms"],
  ["cleanup.policy", "log.cleanup.policy"],
  ["replication.factor", "default.replication.factor"],
  ["backup.url", "remote.storage.url"],
])("%s is meant as %s in a file, but a variable may be an application's", (name, meant) => {
  expect(safetyNearMiss(name, { isVariable: false })).toBe(meant);
  expect(safetyNearMiss(name, { isVariable: true })).toBeUndefined();
});

it.each([
  "confluent.license.topic.replication.factor",
  "confluent.metrics.reporter.topic.replicas",
  "log.retention.check.interval",
  "num.partition",
])("%s decides about no records", (name) => {
  expect(safetyNearMiss(name, { isVariable: false })).toBeUndefined();
});
