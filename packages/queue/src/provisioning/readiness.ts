/** What a first use or `setup` could not do. None of it is an error, because the queue works without it. */
import type { ConnectionOptions } from "../types.ts";
import { warn } from "../warnings.ts";

export interface Readiness {
  /** Why scheduling could not be enabled; null if it is enabled, or if the client may not find out. */
  readonly scheduleProblem: string | null;
  /** How jobs can be lost, and why that could not be prevented. */
  readonly risks: readonly (readonly [risk: string, cause: string])[];
}

export const RETENTION_RISK = "retention can delete jobs that have not run, so retention.ms must outlast any backlog";
export const UNDECLARED = "the cluster is Apache Kafka, or has a node with an older version of Chronik";

const reported = new Set<string>();

/** Returns a function that prints risks in one warning, except those that this process has printed for the queue. */
export function riskReporterFor({ brokers }: ConnectionOptions, topic: string): (readiness: Readiness) => void {
  return ({ risks }) => {
    const texts: string[] = [];
    for (const [risk, cause] of risks) {
      const key = `${brokers} ${topic} ${risk}`;
      if (!reported.has(key)) texts.push(`${risk}; cause: ${cause}`);
      reported.add(key);
    }
    if (texts.length > 0) warn(`queue ${topic} is not fully protected: ${texts.join(". Also, ")}`);
  };
}
