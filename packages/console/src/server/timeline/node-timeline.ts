import type { BrokerNode, BrokerPorts, Clock } from "@chronik/broker";
import type { Overview } from "../../api.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import { ClusterThroughput } from "./cluster-throughput.ts";
import { CounterMemory, NO_RATES, type Rates, SAMPLE_MS } from "./counter-memory.ts";
import { EventMemory } from "./event-memory.ts";
import { RequestLatencies } from "./request-latencies.ts";

export interface NodeTimelineOptions {
  readonly nodeId: number;
  readonly clock: Clock;
  /** Reports the event loop delay at least once per interval, until the returned function is called. */
  readonly loop: { subscribe(onTick: (lateMs: number, nowMs: number) => void, intervalMs: number): () => void };
  /** The timeline sets `onStep` to record the startup steps and the shutdown. */
  readonly progress: { readonly isReady: boolean; onStep: (message: string) => void };
  /** Returns undefined before recovery. */
  readonly broker: () => (Pick<BrokerNode, "status"> & Partial<Pick<BrokerNode, "stats" | "metrics">>) | undefined;
}

/** Maximum interval between event loop delay samples. */
const TICK_MS = 250;
/** An event loop delay of this length is recorded as a stall, because clients notice it. */
const STALL_MS = 250;
/** The same threshold for disk syncs, which delay produce acknowledgments. */
const SYNC_MS = 500;
/** Maximum number of events per response. */
export const EVENTS_MAX = 5000;

/**
 * The cluster's recent history since this process started, kept in bounded memory. Every node learns of elections,
 * leader and ISR changes, fencing, restarts and full disks from the metadata log. Stalls and latencies cover only this
 * node.
 */
export class NodeTimeline {
  readonly #options: NodeTimelineOptions;
  readonly #events: EventMemory;
  readonly #counters: CounterMemory;
  readonly #cluster: ClusterThroughput;
  readonly #latencies = new RequestLatencies();
  readonly #sinceMs: number;
  readonly ports: Required<Pick<BrokerPorts, "onEvent">>;
  /** Stops sampling. */
  readonly stop: () => void;
  #sampledMs: number;
  #delayMs = 0;
  #syncMs = 0;
  #hasHadPeers = false;

  constructor(options: NodeTimelineOptions) {
    const { clock, loop, progress, nodeId } = options;
    this.#options = options;
    this.#events = new EventMemory(clock);
    this.#sinceMs = clock.nowMs();
    this.ports = { onEvent: (event) => this.#events.add(event) };
    const about = { kind: "process", node: nodeId } as const;
    this.#events.add({ ...about, phase: "begins", message: "the process is starting" });
    progress.onStep = (message) => {
      this.#events.add({ ...about, ...(progress.isReady && { phase: "ends" }), message });
    };
    this.#sampledMs = clock.monotonicMs();
    this.#counters = new CounterMemory(this.#sampledMs);
    this.#cluster = new ClusterThroughput(this.#sampledMs);
    this.stop = loop.subscribe((lateMs, nowMs) => this.#onTick(lateMs, nowMs), TICK_MS);
  }

  /** The node's current throughput. */
  get rates(): Rates {
    const { clock, broker } = this.#options;
    const stats = broker()?.stats;
    return stats === undefined ? NO_RATES : this.#counters.ratesAt(clock.monotonicMs(), stats);
  }

  /** The current throughput of all nodes. */
  get clusterThroughput(): Overview["clusterThroughput"] {
    return this.#hasHadPeers ? this.#cluster.current : { rates: this.rates, missingNodes: [] };
  }

  /** Call with the duration of each file sync. */
  readonly onSynced = (tookMs: number): void => {
    if (tookMs > this.#syncMs) this.#syncMs = tookMs;
    if (tookMs < SYNC_MS) return;
    const message = "slow disk sync";
    this.#events.add({ kind: "stall", node: this.#options.nodeId, message, lastedMs: tookMs });
  };

  /**
   * Returns the timeline from `fromMs` (inclusive) to `toMs` (exclusive), limited to the newest {@link EVENTS_MAX}
   * events. The result is complete from its own `fromMs` on; request an earlier range to get the rest.
   *
   * @param visibleTopics If given, events that name any other topic are left out.
   */
  between(fromMs: number, toMs: number, visibleTopics?: ReadonlySet<string>): Timeline {
    const { nodeId, broker } = this.#options;
    const all = this.#events.between(fromMs, toMs, visibleTopics);
    const excess = all.length - EVENTS_MAX;
    // Never split the events of one millisecond.
    const cutoffMs = excess > 0 ? all[excess - 1]!.atMs + 1 : Number.NEGATIVE_INFINITY;
    const events = excess > 0 ? all.filter(({ atMs }) => atMs >= cutoffMs) : all;
    const completeMs = Math.min(Math.max(fromMs, this.#sinceMs, cutoffMs), toMs);
    const others = (broker()?.status()?.nodes ?? []).map((node) => node.nodeId).filter((node) => node !== nodeId);
    return {
      title: `Timeline of node ${nodeId}`,
      fromMs: completeMs,
      toMs,
      isWallClock: true,
      nodes: [nodeId, ...others].sort((one, other) => one - other),
      withoutProcess: others.toSorted((one, other) => one - other),
      events,
      series: [
        ...this.#counters.between(completeMs, toMs, nodeId),
        ...(this.#hasHadPeers ? this.#cluster.between(completeMs, toMs) : []),
      ],
    };
  }

  #onTick(lateMs: number, nowMs: number): void {
    this.#delayMs = Math.max(this.#delayMs, lateMs);
    // Recovery blocks the event loop by design, and no client is waiting yet.
    if (lateMs >= STALL_MS && this.#options.progress.isReady) {
      const message = "the event loop stalled";
      this.#events.add({ kind: "stall", node: this.#options.nodeId, message, lastedMs: lateMs });
    }
    if (nowMs - this.#sampledMs >= SAMPLE_MS) this.#sample(nowMs);
  }

  #sample(nowMs: number): void {
    const { clock, broker, nodeId } = this.#options;
    const atMs = clock.nowMs();
    const { stats = null, metrics } = broker() ?? {};
    const worst = { delayMs: this.#delayMs, syncMs: this.#syncMs };
    this.#counters.add(stats, { atMs, nowMs, ...worst, ...this.#latencies.sample(metrics?.requests) });
    const own = stats && { recordsIn: stats.recordsIn, bytesIn: stats.bytesIn, bytesOut: stats.bytesOut };
    metrics?.requestPeerTraffic((peers) => {
      this.#hasHadPeers ||= peers.size > 0;
      this.#cluster.add(new Map([...peers, [nodeId, own]]), { atMs, nowMs });
    });
    this.#sampledMs = nowMs;
    this.#delayMs = 0;
    this.#syncMs = 0;
  }
}
