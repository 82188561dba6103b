import { type EventLoopUtilization, performance } from "node:perf_hooks";
import type { Metric } from "@chronik/broker";
import { DurationHistogram, gauge } from "@chronik/broker/internal";
import { nodeClock } from "@chronik/common";
import type { LoopWatch } from "./loop-watch.ts";

/** Interval between event loop delay samples. */
const SAMPLE_MS = 50;
/** Minimum window for the idle ratio, even with several scrapers. */
const SHARE_MS_MIN = 5000;

/** Metrics for event loop delay and utilization. */
export class EventLoop {
  readonly metrics: readonly Metric[];
  readonly #delays = new DurationHistogram();
  readonly #watch: LoopWatch;
  #unwatch: (() => void) | undefined;
  #before: EventLoopUtilization = { idle: 0, active: 0, utilization: 0 };
  #beforeMs = Number.NEGATIVE_INFINITY;
  #idleShare: number | undefined;

  constructor(watch: LoopWatch) {
    this.#watch = watch;
    const lag = (name: string, statistic: string, share: number) =>
      gauge(`nodejs_eventloop_lag_${name}_seconds`, `${statistic} event loop delay over the last few minutes`, () => {
        const delayMs = this.#delays.quantile(share);
        return delayMs === undefined ? undefined : delayMs / 1000;
      });
    this.metrics = [
      lag("p50", "Median", 0.5),
      lag("p90", "90th percentile", 0.9),
      lag("p99", "99th percentile", 0.99),
      {
        name: "chronik_event_loop_delay_seconds",
        type: "histogram",
        help: "Event loop delay, sampled 20 times per second after the first scrape",
        samples: () => this.#delays.samples({}),
      },
      // Both report the event loop, which limits a node before its network threads do.
      ...["server_kafkarequesthandlerpool_requesthandler", "network_socketserver_networkprocessor"].map((threads) =>
        gauge(
          `kafka_${threads}avgidle_percent`,
          "Fraction of time (0 to 1) that the request handling thread is idle",
          () => this.#idleShare,
        ),
      ),
    ];
  }

  /** Called on each scrape. Nothing is measured before the first one. */
  sample(): void {
    this.#unwatch ??= this.#watch.subscribe((lateMs, atMs) => this.#delays.add(lateMs, atMs), SAMPLE_MS);
    const nowMs = nodeClock.monotonicMs();
    if (nowMs - this.#beforeMs < SHARE_MS_MIN) return;
    const now = performance.eventLoopUtilization();
    this.#idleShare = 1 - performance.eventLoopUtilization(now, this.#before).utilization;
    this.#before = now;
    this.#beforeMs = nowMs;
  }

  stop(): void {
    this.#unwatch?.();
  }
}
