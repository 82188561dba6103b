import type { ClusterEvent } from "@chronik/broker";
import type { Timeline, TimelineEvent, TimelineSeries } from "@chronik/console/timeline";
import { highestOf, ratesOf, type Sample, stepsOf } from "@chronik/console/timeline/measure";
import {
  byTime,
  eventText,
  mergeReports,
  type ReportedEvent,
  withEnds,
} from "@chronik/console/timeline/reported-events";
import { type ClusterHooks, type Death, reportedEvent } from "@chronik/simulator/internal";
import type { History } from "../history/index.ts";
import type { FaultPlan } from "./fault-plan.ts";
import type { ViolationReport } from "./outcome.ts";

const DEATHS: Readonly<Record<Death, string>> = { killed: "killed", powerCut: "power cut", exited: "process ended" };

/** Records a run for the HTML report. It only observes, so recording does not change the run. */
export class RunRecorder {
  readonly #time: { readonly nowMs: number };
  /** One event list per node incarnation. They all describe the same cluster. */
  readonly #eventLists: ReportedEvent[][] = [];
  /** By node. */
  readonly #newest = new Map<number, ReportedEvent[]>();
  readonly #own: ReportedEvent[] = [];
  readonly #faults = new Map<FaultPlan, { -readonly [Name in keyof TimelineEvent]: TimelineEvent[Name] }>();
  readonly hooks: ClusterHooks = {
    onStart: (node) => {
      this.#newest.delete(node);
      this.#record(node, "process", "process starts");
    },
    onReady: (node) => this.#record(node, "process", "serves clients", "ends"),
    onEvent: (reporter, event) => this.#onEvent(reporter, event),
  };

  constructor(time: { readonly nowMs: number }) {
    this.#time = time;
  }

  died(node: number, death: Death): void {
    this.#record(node, "process", DEATHS[death], "begins");
  }

  accident(node: number, what: string): void {
    this.#record(node, "fault", `accident: ${what}`);
  }

  /** @param node The node that the fault hits, or null if it has no single target. */
  faultBegan(fault: FaultPlan, node: number | null): void {
    const { kind, atMs: _, ...fields } = fault;
    const text = eventText(`fault ${kind}`, fields);
    this.#faults.set(fault, { atMs: this.#time.nowMs, node, kind: "fault", text });
  }

  faultEnded(fault: FaultPlan): void {
    const event = this.#faults.get(fault);
    if (event !== undefined) event.endMs = this.#time.nowMs;
  }

  timeline(run: { seed: number; nodes: readonly number[]; history: History; violation?: ViolationReport }): Timeline {
    const { seed, nodes, history, violation } = run;
    const toMs = this.#time.nowMs;
    const reported = [...mergeReports(this.#eventLists), ...this.#own].sort(byTime);
    const events: TimelineEvent[] = [...withEnds(reported, toMs), ...this.#faults.values()];
    if (violation !== undefined) {
      const { name, detail, atMs } = violation;
      events.push({ atMs, node: null, kind: "violation", text: `${name}: ${detail}` });
    }
    const title = `Simulated seed ${seed}: ${violation?.name ?? "every invariant held"}`;
    const series = clientSeries(history, toMs);
    return { title, fromMs: 0, toMs, isWallClock: false, nodes, events: events.sort(byTime), series };
  }

  #onEvent(reporter: number, event: ClusterEvent): void {
    let events = this.#newest.get(reporter);
    if (events === undefined) {
      events = [];
      this.#newest.set(reporter, events);
      this.#eventLists.push(events);
    }
    events.push(reportedEvent(this.#time.nowMs, event));
  }

  #record(node: number, kind: "process" | "fault", text: string, phase?: ReportedEvent["phase"]): void {
    this.#own.push({ atMs: this.#time.nowMs, node, kind, text, phase });
  }
}

/** Computes the clients' throughput and latency series. */
function clientSeries(history: History, toMs: number): TimelineSeries[] {
  const steps = stepsOf(0, toMs);
  const acked = history.of("send").filter(({ type, acks }) => type === "ok" && acks !== 0);
  const count = acked.map(({ completedAtMs }): Sample => [completedAtMs, 1]);
  const waits = acked.map((send): Sample => [send.completedAtMs, send.completedAtMs - send.invokedAtMs]);
  const read = history.of("poll").map(({ completedAtMs, records }): Sample => [completedAtMs, records.length]);
  return [
    { name: "Acknowledged", unit: "records/s", node: null, points: ratesOf(count, steps) },
    { name: "Read", unit: "records/s", node: null, points: ratesOf(read, steps) },
    { name: "Slowest acknowledgment", unit: "ms", node: null, points: highestOf(waits, steps) },
  ];
}
