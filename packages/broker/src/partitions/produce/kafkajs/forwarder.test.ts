import { Scope } from "@chronik/wal/internal";
import { SeededRandom, SimScheduler } from "@chronik/wal/testing";
import { expect, it } from "vitest";
import { createTopic, TestCluster } from "../../../metadata/testing/cluster.ts";
import type { ReplicaServices } from "../../services.ts";
import { Forwarder } from "./forwarder.ts";

it("sends a write that has waited behind a slow request, instead of failing it", () => {
  const cluster = new TestCluster().register(1, 2);
  cluster.do(createTopic({ assignments: [[2], [2]] }));
  const scheduler = new SimScheduler(new SeededRandom(1));
  const requests: ((response: Error) => void)[] = [];
  const network = { ask: (_address: unknown, _bytes: unknown, done: (response: Error) => void) => requests.push(done) };
  const timers = { set: scheduler.timers.set.bind(scheduler.timers), defer: scheduler.defer };
  const services = {
    image: () => cluster.image,
    options: { nodeId: 1 },
    addressOf: () => ({ host: "node2", port: 1 }),
    ports: { network, timers, random: new SeededRandom(2), clock: { monotonicMs: () => scheduler.nowMs() } },
  };
  const forwarder = new Forwarder(services as unknown as ReplicaServices, new Scope(timers));
  const finished: number[] = [];
  for (const partition of [0, 1]) {
    const origin = { principal: "User:a", clientHost: "/a", listener: "A", clientId: null };
    const write = { topic: "orders", partition, records: new Uint8Array(1), acks: -1, transactionalId: null };
    forwarder.add({ ...write, ...origin }, () => finished.push(partition));
    scheduler.advance(10);
  }
  scheduler.advance(4000);
  requests[0]!(new Error("timed out"));
  scheduler.advance(100);
  expect([finished, requests.length]).toEqual([[0], 2]);
});
