import { produce } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import type { ProduceTrace } from "../../ports.ts";
import { produceBody, SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

it.each([-1, 1, 0])("traces each step of a request with acks=%i, in order", (acks) => {
  const traces: ProduceTrace[] = [];
  let isWanted = false;
  const produceTracer = { wants: () => isWanted, traced: (trace: ProduceTrace) => void traces.push(trace) };
  // Simulated disks may take no time, so each clock read advances it slightly.
  let reads = 0;
  const monotonicMs = (): number => sim.scheduler.nowMs() + ++reads / 1e6;
  const clock = { monotonicMs, nowMs: () => 1_700_000_000_000 + sim.scheduler.nowMs() };
  const sim: SimNode = new SimNode({ seed: 1, ports: { produceTracer, clock } });
  sim.start();
  const client = new SimClient(sim);
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  expect(traces).toEqual([]);
  isWanted = true;
  if (acks === 0) client.send(produce, produceBody("t", ["b", "c"], { acks }), { version: 9 });
  else expect(client.produce("t", ["b", "c"], { acks })?.errorCode).toBe(0);
  sim.until(() => traces.length === 1);
  const [{ beganMs, answeredMs, batches, ...rest }] = traces as [ProduceTrace];
  expect(rest).toEqual({ clientId: "sim", acks });
  expect(batches).toMatchObject([{ topic: "t", partition: 0, recordCount: 2 }]);
  const { appendedMs, durableMs, replicatedMs } = batches[0]!;
  expect(appendedMs).toBeGreaterThanOrEqual(beganMs);
  expect(durableMs).toBeGreaterThan(appendedMs);
  expect(replicatedMs).toBeGreaterThan(appendedMs);
  expect(answeredMs).toBeGreaterThan(appendedMs);
  // acks=0 does not wait for the disk.
  if (acks === 0) expect(answeredMs).toBeLessThan(durableMs!);
});

it("traces a request that appended nothing", () => {
  const traces: ProduceTrace[] = [];
  const produceTracer = { wants: () => true, traced: (trace: ProduceTrace) => void traces.push(trace) };
  const sim = new SimNode({ seed: 1, ports: { produceTracer } });
  sim.start();
  expect(new SimClient(sim).produce("absent", ["a"])?.errorCode).not.toBe(0);
  expect(traces).toMatchObject([{ batches: [] }]);
});
