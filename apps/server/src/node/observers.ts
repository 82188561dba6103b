import type { BrokerPorts, Clock, Timers } from "@chronik/broker";
import { NO_RATES, type NodeTimeline, type Rates } from "@chronik/console/server";
import { LoopWatch } from "../telemetry/loop-watch.ts";
import { type NodeParts, NodeTelemetry } from "../telemetry/node-telemetry.ts";
import type { Lifetime } from "./lifetime.ts";
import { type StartTimelineOptions, startTimeline } from "./start-timeline.ts";

/** The node's observability: metrics, traces and, if there is an admin listener, the timeline. */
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

  async start(lifetime: Lifetime, options: Pick<StartTimelineOptions, "config" | "progress">): Promise<void> {
    const broker = () => this.telemetry.parts().broker;
    const own = { clock: this.#clock, loop: this.#loop, broker };
    this.#timeline = await startTimeline(lifetime, { ...options, ...own });
  }

  stop(): void {
    this.telemetry.stop();
  }

  /** Served by the console, which knows who may see which events. Undefined if the node has no admin port. */
  get timeline(): NodeTimeline | undefined {
    return this.#timeline;
  }

  /** The ports through which the broker reports to them. */
  get ports(): Pick<BrokerPorts, "produceTracer" | "onEvent"> {
    return { produceTracer: this.telemetry.traces, ...this.#timeline?.ports };
  }

  /** Returns the node's current throughput. */
  readonly rates = (): Rates => this.#timeline?.rates ?? NO_RATES;

  /** Call with the duration of each file sync. */
  readonly onSynced = (tookMs: number): void => {
    this.telemetry.onSynced(tookMs);
    this.#timeline?.onSynced(tookMs);
  };
}
