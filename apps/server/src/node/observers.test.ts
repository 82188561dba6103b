import type { BrokerNode, NodeStatus } from "@chronik/broker";
import { DurationHistogram } from "@chronik/broker/internal";
import { EVENTS_MAX } from "@chronik/console/server/testing";
import { produce } from "@chronik/kafka-protocol";
import { expect, test } from "vitest";
import { silentLogger } from "../embedded/silent-logger.ts";
import { ManualTimers } from "../telemetry/testing/manual-timers.ts";
import { Observers } from "./observers.ts";
import { STARTUP_STEPS, StartupProgress } from "./startup-progress.ts";

function rig(adminListener: { host: string; port: number } | null = { host: "", port: 1 }) {
  const time = new ManualTimers();
  const stats = { recordsIn: 0, bytesIn: 0, bytesOut: 0 };
  const status = { nodes: [{ nodeId: 1 }, { nodeId: 2 }, { nodeId: 3 }] } as unknown as NodeStatus;
  const produced = new DurationHistogram();
  const requests = { of: (api: object) => (api === produce ? { latencies: produced } : undefined) };
  // Node 1 has twice the traffic of this node, and node 3 does not respond.
  const requestPeerTraffic = (done: (traffic: Map<number, typeof stats | null>) => void) =>
    done(
      new Map([
        [1, { ...stats, recordsIn: 2 * stats.recordsIn }],
        [3, null],
      ]),
    );
  const broker = { stats, status: () => status, metrics: { requests, requestPeerTraffic } } as unknown as BrokerNode;
  const progress = new StartupProgress(silentLogger, () => false);
  const lifetime = new AsyncDisposableStack();
  const config = { nodeId: 2, adminListener };
  const observers = new Observers(() => ({ broker, network: undefined, listeners: undefined }), {
    clock: time,
    timers: time,
  });
  observers.start(lifetime, config, progress);
  const { timeline } = observers;
  return { time, stats, produced, progress, lifetime, timeline };
}

test("records the node's start, stalls and counters, and lists the nodes whose process events are unknown", () => {
  const { time, stats, progress, timeline } = rig();
  for (const step of STARTUP_STEPS) progress.completed(step);
  for (let turn = 0; turn < 41; turn++) {
    stats.recordsIn += 25;
    time.pass(250);
  }
  timeline!.onSynced(700);
  time.pass(1000);
  const { nodes, withoutProcess, events, series, fromMs } = timeline!.between(0, time.nowMs() + 1);
  expect({ nodes, withoutProcess, fromMs }).toEqual({ nodes: [1, 2, 3], withoutProcess: [1, 3], fromMs: 1_005_000 });
  expect(events[0]).toMatchObject({ kind: "process", node: 2, text: "the process is starting", endMs: 1_005_000 });
  const lasted = events.slice(-2).map(({ atMs, endMs }) => endMs! - atMs);
  expect(lasted).toEqual([700, 750]);
  expect(events.slice(-2)).toMatchObject([
    { kind: "stall", node: 2, text: "slow disk sync" },
    { kind: "stall", node: 2, text: "the event loop stalled" },
  ]);
  expect(series[0]).toMatchObject({ name: "Records in", points: [1_010_000, 1_015_000].map((atMs) => [atMs, 100]) });
});

test("records request latencies and current rates", () => {
  const { time, stats, produced, timeline } = rig();
  for (let turn = 0; turn < 40; turn++) {
    // No requests for five seconds.
    if (turn < 20) produced.add(turn === 7 ? 80 : 2, 0);
    stats.recordsIn += 25;
    time.pass(250);
  }
  const { series } = timeline!.between(0, time.nowMs() + 1);
  const curves = series.filter(({ points, curve }) => curve !== undefined && points.length > 0);
  expect(curves).toMatchObject([
    { name: "Produce latency", curve: "p50", unit: "ms", node: 2, points: [[1_010_000, expect.closeTo(2, 0)]] },
    { name: "Produce latency", curve: "p99", unit: "ms", node: 2, points: [[1_010_000, expect.closeTo(80, -1)]] },
  ]);
  expect(timeline!.rates).toEqual({ recordsInPerS: 100, bytesInPerS: 0, bytesOutPerS: 0 });
  expect(timeline!.clusterThroughput).toMatchObject({ rates: { recordsInPerS: 300 }, missingNodes: [3] });
});

test("limits the response size and reports where to continue", () => {
  const { time, timeline } = rig();
  for (const kind of ["isr", "leader", "election", "disk"] as const) {
    for (let count = 0; count < 2000; count++) {
      time.ms += 10_000;
      timeline!.ports.onEvent({ kind, node: 1, message: `${kind} ${count}`, fields: () => ({}) });
    }
  }
  const toMs = time.nowMs() + 1;
  const last = timeline!.between(0, toMs);
  expect(last.events).toHaveLength(EVENTS_MAX);
  const before = timeline!.between(0, last.fromMs);
  const all = [...before.events, ...last.events].filter(({ kind }) => kind !== "process");
  expect(new Set(all.map(({ text }) => text)).size).toBe(8000);
  expect(all).toHaveLength(8000);
});

test("records nothing without an admin listener, and sets no timer after stopping", async () => {
  const observed = rig();
  expect(observed.time.isSet).toBe(true);
  await observed.lifetime.disposeAsync();
  expect(observed.time.isSet).toBe(false);
  const silent = rig(null);
  expect([silent.timeline, silent.time.isSet]).toEqual([undefined, false]);
});
