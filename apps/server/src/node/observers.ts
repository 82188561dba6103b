import type { BrokerPorts, Clock, Timers } from "@chronik/broker";
import type { MoreRoutes } from "../admin/admin-server.ts";
import { LoopWatch } from "../telemetry/loop-watch.ts";
import { metricsRoute } from "../telemetry/metrics-route.ts";
import { type NodeParts, NodeTelemetry } from "../telemetry/node-telemetry.ts";
import { NO_RATES, type Rates } from "../timeline/counter-memory.ts";
import { type NodeTimeline, type NodeTimelineOptions, startTimeline } from "../timeline/node-timeline.ts";
import type { Lifetime } from "./lifetime.ts";

/** Who watches a node while it works: monitoring, and the timeline where somebody could ask for it. */
export class Observers {
  readonly telemetry: NodeTelemetry;
  readonly #clock: Clock;
  readonly #loop: LoopWatch;
  #timeline: NodeTimeline | undefined;

  constructor(parts: () => NodeParts, ports: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = ports.clock;
    this.#loop = new LoopWatch(ports);
    this.telemetry = new NodeTelemetry(parts, this.#loop);
  }

  async start(lifetime: Lifetime, options: Pick<NodeTimelineOptions, "config" | "progress">): Promise<void> {
    const broker = () => this.telemetry.parts().broker;
    const own = { clock: this.#clock, loop: this.#loop, broker };
    this.#timeline = await startTimeline(lifetime, { ...options, ...own });
  }

  stop(): void {
    this.telemetry.stop();
  }

  /** What they answer on the admin port. */
  get routes(): readonly MoreRoutes[] {
    return [metricsRoute(() => this.telemetry.sources())];
  }

  /** Served by the console, which knows who may see which events. Undefined if the node has no admin port. */
  get timeline(): NodeTimeline | undefined {
    return this.#timeline;
  }

  /** By which the broker tells them. */
  get ports(): Pick<BrokerPorts, "produceTracer" | "onEvent"> {
    return { produceTracer: this.telemetry.traces, ...this.#timeline?.ports };
  }

  /** How much the node does now. */
  readonly rates = (): Rates => this.#timeline?.rates ?? NO_RATES;

  /** To be told how long each sync of a file took. */
  readonly onSynced = (tookMs: number): void => {
    this.telemetry.onSynced(tookMs);
    this.#timeline?.onSynced(tookMs);
  };
}
