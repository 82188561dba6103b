import type { BrokerNode, MetricSource } from "@chronik/broker";
import { DurationHistogram } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import { authenticationMetrics } from "./authentication-metrics.ts";
import { EventLoop } from "./event-loop.ts";
import type { LoopWatch } from "./loop-watch.ts";
import { type NetworkParts, networkMetrics } from "./network-metrics.ts";
import { OpenFiles, processMetrics } from "./process-metrics.ts";
import { ProduceTraces } from "./produce-traces.ts";
import { type RegistryMetricsSource, registryMetrics } from "./registry-metrics.ts";
import { syncMetrics } from "./sync-metrics.ts";

/** The current parts of a node. Each is undefined until it has started. */
export interface NodeParts extends NetworkParts {
  readonly broker: BrokerNode | undefined;
  readonly registry?: RegistryMetricsSource | undefined;
}

/** The metrics and traces of one node. Apart from a few counters, they cost nothing until they are scraped. */
export class NodeTelemetry {
  readonly parts: () => NodeParts;
  /** Passed to the broker. */
  readonly traces = new ProduceTraces();
  #invalidTokens = 0;
  readonly #syncs = new DurationHistogram();
  readonly #loop: EventLoop;
  readonly #own: MetricSource;

  constructor(parts: () => NodeParts, watch: LoopWatch) {
    this.parts = parts;
    this.#loop = new EventLoop(watch);
    const files = new OpenFiles();
    const registry = registryMetrics(() => parts().registry);
    this.#own = {
      metrics: [
        ...syncMetrics(this.#syncs),
        ...networkMetrics(parts),
        ...authenticationMetrics(parts, () => this.#invalidTokens),
        ...registry.metrics,
        ...this.#loop.metrics,
        ...processMetrics(files),
      ],
      ask: (done) => files.sample(() => registry.ask(done)),
      prepare: () => {
        this.#loop.sample();
        return [];
      },
    };
  }

  /** Call with the duration of each file sync. */
  readonly onSynced = (tookMs: number): void => this.#syncs.add(tookMs, nodeClock.monotonicMs());

  /** Call when a client of the admin port presents a wrong token. */
  readonly onInvalidToken = (): void => void this.#invalidTokens++;

  sources(): readonly MetricSource[] {
    const { broker } = this.parts();
    return broker === undefined ? [this.#own] : [broker.metrics, this.#own];
  }

  stop(): void {
    this.#loop.stop();
    this.traces.stop();
  }
}
