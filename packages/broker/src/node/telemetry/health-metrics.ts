import { FINDING_KINDS, type FindingKind } from "../../finding-kinds.ts";
import type { NodeHealth } from "../../health/index.ts";
import { gauge, type Metric } from "../../metrics/index.ts";

/** The findings of `chronik status` as metrics. */
export class HealthMetrics {
  readonly metrics: readonly Metric[];
  #problems = new Map<FindingKind, number>();

  /** @param health Returns undefined before the node has started. */
  constructor(health: () => NodeHealth | undefined) {
    this.metrics = [
      {
        name: "chronik_health_problems",
        type: "gauge",
        help: "Problems that chronik status reports, by kind; cluster-wide ones are counted by the controller only",
        labels: ["kind"],
        samples: () => Array.from(this.#problems, ([kind, value]) => ({ labels: { kind }, value })),
      },
      gauge(
        "chronik_quorum_tolerated_failures",
        "Further voters that can fail before the metadata quorum loses its majority",
        () => health()?.toleratedFailures,
      ),
    ];
  }

  /** Yields periodically, so that the caller can do other work. */
  *read(health: NodeHealth, isController: boolean): Iterable<void> {
    const problems = new Map(FINDING_KINDS.map((kind) => [kind, 0]));
    for (const finding of health.findings()) {
      if (finding === null) yield;
      else if (finding.isProblem && (finding.isLocal || isController)) {
        problems.set(finding.kind, problems.get(finding.kind)! + 1);
      }
    }
    this.#problems = problems;
  }
}
