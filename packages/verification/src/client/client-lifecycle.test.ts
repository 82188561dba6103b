import { describe, expect, it } from "vitest";
import { ClientLifecycle } from "./client-lifecycle.ts";
import { ScriptedBrokers } from "./testing/scripted-brokers.ts";

function life() {
  const brokers = new ScriptedBrokers();
  return { brokers, queue: brokers.queue, lifecycle: new ClientLifecycle(brokers.queue, brokers) };
}

describe("ClientLifecycle", () => {
  it("defers callbacks while paused and runs them in order on resume", () => {
    const { queue, lifecycle: client } = life();
    const ran: string[] = [];
    client.after(1, () => ran.push("first"));
    client.after(2, () => ran.push("second"));
    const cancelled = client.after(3, () => ran.push("cancelled"));
    client.pause();
    queue.runFor(10);
    expect(ran).toEqual([]);
    cancelled.cancel();
    client.resume();
    expect(ran).toEqual(["first", "second"]);
  });

  it("defers the remaining callbacks if one of them pauses it again", () => {
    const { queue, lifecycle: client } = life();
    const ran: string[] = [];
    client.after(1, () => client.pause());
    client.after(2, () => ran.push("late"));
    client.pause();
    queue.runFor(10);
    client.resume();
    expect(ran).toEqual([]);
    client.resume();
    expect(ran).toEqual(["late"]);
  });

  it("runs no callbacks after it ends and closes its connections", () => {
    const { queue, brokers, lifecycle: client } = life();
    const ran: string[] = [];
    const handlers = {
      connected: () => ran.push("connected"),
      data: () => ran.push("data"),
      ended: () => ran.push("ended"),
      failed: () => ran.push("failed"),
      closed: () => ran.push("closed"),
    };
    client.connect({ host: "node1", port: 9092 }, handlers);
    client.after(5, () => ran.push("timer"));
    client.end();
    queue.runFor(100);
    expect(brokers.dialled).toHaveLength(1);
    expect(ran).toEqual([]);
    expect(client.ended).toBe(true);
  });
});
