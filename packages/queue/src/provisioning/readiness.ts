/** What a first use or `setup` could not do, although the queue works without it. */
import type { ConnectionOptions } from "../types.ts";
import { warn } from "../warnings.ts";

export interface Readiness {
  /** Why scheduling could not be enabled; null if it is enabled, or if the client may not find out. */
  readonly scheduleProblem: string | null;
  /** How jobs can be lost because the cluster is Apache Kafka. No permission or setting of the queue changes that. */
  readonly risks: readonly string[];
}

export const RETENTION_RISK = "retention can delete jobs that have not run, so retention.ms must outlast any backlog";
export const DISCARD_RISK = "failed jobs are discarded, because dead letters need Kafka 4.4";

const reported = new Set<string>();

/** Returns a function that prints risks in one warning, except those that this process has printed for the queue. */
export function riskReporterFor({ brokers }: ConnectionOptions, topic: string): (readiness: Readiness) => void {
  return ({ risks }) => {
    const keyOf = (risk: string) => `${brokers} ${topic} ${risk}`;
    const texts = risks.filter((risk) => !reported.has(keyOf(risk)));
    for (const risk of texts) reported.add(keyOf(risk));
    if (texts.length > 0) warn(`queue ${topic} is not fully protected on Apache Kafka: ${texts.join(". Also, ")}`);
  };
}
