/** What a first use or `setup` could not do. None of it is an error, because the queue works without it. */
import { warn } from "../warnings.ts";

export interface Readiness {
  /** Why scheduling could not be enabled; null if it is enabled, or if the client may not find out. */
  readonly scheduleProblem: string | null;
  /** How jobs can be lost, and why that could not be prevented. */
  readonly risks: readonly (readonly [risk: string, cause: string])[];
}

export const RETENTION_RISK = "retention can delete jobs that have not run, so retention.ms must outlast any backlog";
export const UNDECLARED = "the cluster is Apache Kafka, or has a node with an older version of Chronik";

/** Returns a function that prints the first risks that it receives, in one warning. */
export function warnOnceOfRisks(topic: string): (readiness: Readiness) => void {
  let hasWarned = false;
  return ({ risks }) => {
    if (hasWarned || risks.length === 0) return;
    hasWarned = true;
    const distinct = risks.filter(([risk], index) => risks.findIndex(([other]) => other === risk) === index);
    const text = distinct.map(([risk, cause]) => `${risk}; cause: ${cause}`).join(". Also, ");
    warn(`queue ${topic} is not fully protected: ${text}`);
  };
}
