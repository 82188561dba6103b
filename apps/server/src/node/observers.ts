import type { BrokerPorts, Clock, Timers } from "@chronik/broker";
import { NodeTimeline } from "@chronik/console/server";
import type { NodeConfig } from "../config/node-config.ts";
import { LoopWatch } from "../telemetry/loop-watch.ts";
import { type NodeParts, NodeTelemetry } from "../telemetry/node-telemetry.ts";
import type { StartupProgress } from "./startup-progress.ts";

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

  start(
    lifetime: AsyncDisposableStack,
    config: Pick<NodeConfig, "nodeId" | "adminListener">,
    progress: StartupProgress,
  ): void {
    if (config.adminListener === null) return;
    const broker = () => this.telemetry.parts().broker;
    const timeline = new NodeTimeline({
      nodeId: config.nodeId,
      clock: this.#clock,
      loop: this.#loop,
      progress,
      broker,
    });
    lifetime.defer(() => timeline.stop());
    this.#timeline = timeline;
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

  /** Call with the duration of each file sync. */
  readonly onSynced = (tookMs: number): void => {
    this.telemetry.onSynced(tookMs);
    this.#timeline?.onSynced(tookMs);
  };
}
