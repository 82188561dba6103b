import { expect, it } from "vitest";
import { findingsOf, type HealthReport } from "./health.ts";

it("merges the notes of several nodes only if nothing else differs", () => {
  const reportOf = (node: number, value: number): HealthReport => {
    const shared = { isLocal: true, topic: null, advice: "change it", commands: [] };
    const findings = [
      { ...shared, kind: "unsafeReplication", isProblem: false, message: `the factor is ${value} (node ${node})` },
      { ...shared, kind: "failedReplica", isProblem: true, message: `EIO (node ${node})` },
    ];
    return { metadataIndex: 1, voters: [], toleratedFailures: 0, backup: null, findings };
  };
  expect(findingsOf([reportOf(1, 1), reportOf(2, 2), reportOf(3, 1)]).map(({ message }) => message)).toEqual([
    "EIO (node 1)",
    "EIO (node 2)",
    "EIO (node 3)",
    "the factor is 1 (nodes 1, 3)",
    "the factor is 2 (node 2)",
  ]);
});
