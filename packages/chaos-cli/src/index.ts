export { type Command, findChronik } from "./chronik-command.ts";
export { Cluster, type ClusterOptions } from "./cluster.ts";
export type { ProblemLocation } from "./locations.ts";
export {
  type ClusterMetadata,
  fetchClusterMetadata,
  fetchTopicMetadata,
  type TopicMetadata,
} from "./metadata.ts";
export type { PartitionMetadata } from "./partition-metadata.ts";
export type { Failure, Report, RunResult } from "./report.ts";
export { runScenario } from "./runner.ts";
export type { RunnerOptions } from "./runner-options.ts";
export { catchUp } from "./scenario/catch-up.ts";
export { cold } from "./scenario/cold.ts";
export { elections } from "./scenario/elections.ts";
export { failover } from "./scenario/failover.ts";
export type { RunContext, Scenario } from "./scenario/scenario.ts";
export { type AckedRecord, type ConsumedRecord, formatVerdict, judge, type Verdict } from "./verdict.ts";
