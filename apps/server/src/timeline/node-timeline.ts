import type { BrokerPorts, Clock, NodeStatus } from "@chronik/broker";
import type { Timeline } from "@chronik/console/timeline";
import type { NodeConfig } from "../config/node-config.ts";
import type { Broker } from "../node/broker.ts";
import type { Lifetime } from "../node/lifetime.ts";
import type { StartupProgress } from "../node/startup-progress.ts";
import type { LoopWatch } from "../telemetry/loop-watch.ts";
import { CounterMemory, NO_RATES, type Rates, SAMPLE_MS } from "./counter-memory.ts";
import { EventMemory } from "./event-memory.ts";
import { RequestLatencies } from "./request-latencies.ts";

export interface NodeTimelineOptions {
  readonly config: Pick<NodeConfig, "nodeId" | "adminListener">;
  readonly clock: Clock;
  readonly loop: LoopWatch;
  readonly progress: StartupProgress;
  /** Undefined before it has recovered. */
  readonly broker: () => Broker | undefined;
}

/** How often the node looks at least whether its event loop turns. */
const LOOK_MS = 250;
/** A turn that is so much too late is told. Clients notice such a thing. */
const STALL_MS = 250;
/** As much for the disk: whoever waits for records to be durable has waited so long. */
const SYNC_MS = 500;
/** Of one answer. */
export const EVENTS_MAX = 5000;

/** Undefined where nobody could ask for it. */
export function startTimeline(lifetime: Lifetime, options: NodeTimelineOptions): Promise<NodeTimeline | undefined> {
  return lifetime.start(
    () => (options.config.adminListener === null ? undefined : new NodeTimeline(options)),
    (timeline) => timeline?.stop(),
  );
}

/**
 * What happened to the cluster since this process began, as far as memory goes. All nodes hear of elections, leaders, ISRs, fencing, restarts and full
 * disks, since all have the metadata log. Stalls and counters are of this node only.
 */
export class NodeTimeline {
  readonly #options: NodeTimelineOptions;
  readonly #events: EventMemory;
  readonly #counters: CounterMemory;
  readonly #latencies = new RequestLatencies();
  readonly #sinceMs: number;
  readonly ports: Required<Pick<BrokerPorts, "onEvent">>;
  /** Ends its looks. */
  readonly stop: () => void;
  #sampledMs: number;
  #delayMs = 0;
  #syncMs = 0;

  constructor(options: NodeTimelineOptions) {
    const { clock, loop, progress, config } = options;
    this.#options = options;
    this.#events = new EventMemory(clock);
    this.#sinceMs = clock.nowMs();
    this.ports = { onEvent: (event) => this.#events.add(event) };
    const about = { kind: "process", node: config.nodeId } as const;
    this.#events.add({ ...about, phase: "begins", message: "the process starts" });
    progress.onStep = (message) => {
      this.#events.add({ ...about, ...(progress.isReady && { phase: "ends" }), message });
    };
    this.#sampledMs = clock.monotonicMs();
    this.#counters = new CounterMemory(this.#sampledMs);
    this.stop = loop.tell((lateMs, nowMs) => this.#look(lateMs, nowMs), LOOK_MS);
  }

  /** How much the node does now. */
  get rates(): Rates {
    const { clock, broker } = this.#options;
    const stats = broker()?.stats;
    return stats === undefined ? NO_RATES : this.#counters.ratesAt(clock.monotonicMs(), stats);
  }

  /** To be told how long each sync of a file took. */
  readonly onSynced = (tookMs: number): void => {
    if (tookMs > this.#syncMs) this.#syncMs = tookMs;
    if (tookMs < SYNC_MS) return;
    const message = "the disk was slow to make records durable";
    this.#events.add({ kind: "stall", node: this.#options.config.nodeId, message, lastedMs: tookMs });
  };

  /**
   * From one time until before another; the newest events where there are more than {@link EVENTS_MAX}. `fromMs` says from when on everything is there: who
   * wants to know what was before that asks for what is before that.
   *
   * @param visibleTopics If given, events that name any other topic are left out.
   */
  between(fromMs: number, toMs: number, visibleTopics?: ReadonlySet<string>): Timeline {
    const { config, broker } = this.#options;
    const { nodeId } = config;
    const all = this.#events.between(fromMs, toMs, visibleTopics);
    const excess = all.length - EVENTS_MAX;
    // All of a millisecond, or nothing of it.
    const cutMs = excess > 0 ? all[excess - 1]!.atMs + 1 : Number.NEGATIVE_INFINITY;
    const events = excess > 0 ? all.filter(({ atMs }) => atMs >= cutMs) : all;
    const completeMs = Math.min(Math.max(fromMs, this.#sinceMs, cutMs), toMs);
    const others = nodesOf(broker()?.status() ?? null).filter((node) => node !== nodeId);
    return {
      title: `Timeline of node ${nodeId}`,
      fromMs: completeMs,
      toMs,
      isWallClock: true,
      nodes: [nodeId, ...others].sort((one, other) => one - other),
      withoutProcess: others,
      events,
      series: this.#counters.between(completeMs, toMs, nodeId),
    };
  }

  #look(lateMs: number, nowMs: number): void {
    this.#delayMs = Math.max(this.#delayMs, lateMs);
    if (lateMs >= STALL_MS) {
      const message = "the event loop stood still";
      this.#events.add({ kind: "stall", node: this.#options.config.nodeId, message, lastedMs: lateMs });
    }
    if (nowMs - this.#sampledMs >= SAMPLE_MS) this.#sample(nowMs);
  }

  #sample(nowMs: number): void {
    const { clock, broker } = this.#options;
    const { stats = null, metrics } = broker() ?? {};
    const worst = { delayMs: this.#delayMs, syncMs: this.#syncMs };
    this.#counters.add(stats, { atMs: clock.nowMs(), nowMs, ...worst, ...this.#latencies.look(metrics?.requests) });
    this.#sampledMs = nowMs;
    this.#delayMs = 0;
    this.#syncMs = 0;
  }
}

function nodesOf(status: NodeStatus | null): number[] {
  return status === null ? [] : status.nodes.map(({ nodeId }) => nodeId);
}
