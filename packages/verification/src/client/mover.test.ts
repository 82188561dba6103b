import { alterPartitionReassignments, errorCodes } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { Mover } from "./mover.ts";
import { ScriptedBrokers } from "./testing/scripted-brokers.ts";

it("Mover requests reassignments and occasional cancellations until it is stopped", () => {
  const brokers = new ScriptedBrokers();
  const targets: (readonly number[] | null)[] = [];
  brokers.on(alterPartitionReassignments, ({ body, respond }) => {
    const [topic] = body.topics;
    expect(topic).toMatchObject({ name: "t", partitions: [{ partitionIndex: expect.any(Number) }] });
    targets.push(topic!.partitions[0]!.replicas);
    respond({ errorCode: errorCodes.NONE, errorMessage: null, responses: [] });
  });
  const topics = [{ name: "t", partitions: 2 }];
  const mover = new Mover({ ...brokers.options("m"), intervalMs: 10, topics, nodeCount: 4, replicaCountMin: 2 });
  mover.start();
  brokers.queue.runFor(2000);
  mover.stop();
  brokers.queue.runFor(100);
  expect(mover.idle).toBe(true);
  const count = targets.length;
  brokers.queue.runFor(1000);
  expect(targets).toHaveLength(count);
  const wanted = targets.filter((target) => target !== null);
  expect(new Set(wanted.map(({ length }) => length))).toEqual(new Set([2, 3, 4]));
  expect(new Set(wanted.flat())).toEqual(new Set([1, 2, 3, 4]));
  expect(wanted.every((target) => new Set(target).size === target.length)).toBe(true);
  expect(wanted.length).toBeLessThan(count);
});
