import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Timeline, TimelineEvent, TimelineSeries } from "@chronik/console/timeline";
import { highestOf, ratesOf, type Sample, stepsOf } from "@chronik/console/timeline/measure";
import { byTime, mergeReports, type ReportedEvent, withEnds } from "@chronik/console/timeline/reported-events";
import type { ExternalAction } from "../cluster-under-test.ts";
import type { Report } from "../report.ts";
import { eventsOfLog } from "./log-events.ts";

type What = Pick<ReportedEvent, "kind" | "phase" | "text">;

const ACTION_EVENTS: Readonly<Record<ExternalAction, readonly What[]>> = {
  started: [{ kind: "process", text: "process starts" }],
  killed: [
    { kind: "fault", text: "kill -9" },
    { kind: "process", phase: "begins", text: "process killed" },
  ],
  stopped: [{ kind: "process", phase: "begins", text: "SIGTERM" }],
  paused: [{ kind: "fault", phase: "begins", text: "SIGSTOP: process suspended" }],
  resumed: [{ kind: "fault", phase: "ends", text: "SIGCONT" }],
  ready: [{ kind: "process", phase: "ends", text: "serves clients" }],
  disconnected: [{ kind: "fault", phase: "begins", text: "cut off from the network" }],
  reconnected: [{ kind: "fault", phase: "ends", text: "reconnected" }],
};

/**
 * Records lifecycle actions and client measurements across all runs of a scenario, and merges them with the nodes'
 * logs.
 */
export class RunRecorder {
  readonly #scenario: string;
  readonly #acks: "all" | 1;
  readonly #fromMs = Date.now();
  readonly #actions: ReportedEvent[] = [];
  readonly #nodes = new Set<number>();
  readonly #events: TimelineEvent[] = [];
  readonly #acked: Sample[] = [];
  readonly #waits: Sample[] = [];
  readonly #read: Sample[] = [];

  constructor(scenario: string, acks: "all" | 1 = "all") {
    this.#scenario = scenario;
    this.#acks = acks;
  }

  readonly onNodeAction = (node: number, action: ExternalAction, agoMs = 0): void => {
    this.#nodes.add(node);
    for (const what of ACTION_EVENTS[action]) this.add({ node, ...what }, agoMs);
  };

  /** Shows these nodes even if nothing is done to them. */
  addNodes(nodeIds: readonly number[]): void {
    for (const node of nodeIds) this.#nodes.add(node);
  }

  /** Records an event that has just happened. */
  add(event: Omit<ReportedEvent, "atMs">, agoMs = 0): void {
    this.#actions.push({ atMs: Date.now() - Math.round(agoMs), ...event });
  }

  readonly onAcked = (records: number, tookMs: number): void => {
    this.#acked.push([Date.now(), records]);
    this.#waits.push([Date.now(), tookMs]);
  };

  readonly onRead = (records: number): void => {
    this.#read.push([Date.now(), records]);
  };

  /**
   * Call this after the nodes have exited and before the run's directory is removed.
   *
   * @param violation The failure of the run, or null if it passed or was aborted.
   */
  runEnded(directory: string, violation: string | null): void {
    const nowMs = Date.now();
    const logs = [...this.#nodes].map((node) => eventsOfLog(readLog(join(directory, `node-${node}.log`)), node));
    const events = [...this.#actions.splice(0), ...mergeReports(logs)].sort(byTime);
    this.#events.push(...withEnds(events, nowMs));
    if (violation !== null) this.#events.push({ atMs: nowMs, node: null, kind: "violation", text: violation });
  }

  timeline({ passed, runs }: Report): Timeline {
    const toMs = Date.now();
    const summary =
      runs.length === 1 ? runs[0]!.summary : `${runs.length} runs${this.#acks === 1 ? " with acks=1" : ""}`;
    return {
      title: `${this.#scenario} ${passed ? "passed" : "FAILED"}: ${summary}`,
      fromMs: this.#fromMs,
      toMs,
      isWallClock: true,
      nodes: [...this.#nodes].sort((one, other) => one - other),
      events: this.#events.sort(byTime),
      series: this.#series(toMs),
    };
  }

  /** Returns the client series that have data. */
  #series(toMs: number): TimelineSeries[] {
    const steps = stepsOf(this.#fromMs, toMs);
    const series: TimelineSeries[] = [
      { name: "Acknowledged", unit: "records/s", node: null, points: ratesOf(this.#acked, steps) },
      { name: "Slowest acknowledgment", unit: "ms", node: null, points: highestOf(this.#waits, steps) },
      { name: "Read", unit: "records/s", node: null, points: ratesOf(this.#read, steps) },
    ];
    return series.filter(({ points }) => points.some(([, value]) => value > 0));
  }
}

/** Returns an empty string if the node never created its log. */
function readLog(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
