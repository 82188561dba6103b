import { expect, test } from "vitest";
import { BURST_MS, EVENTS_PER_BURST_MAX, EVENTS_PER_KIND_MAX, EventMemory } from "./event-memory.ts";

class Rig {
  nowMs = 1_000_000;
  readonly memory = new EventMemory({ nowMs: () => this.nowMs, monotonicMs: () => this.nowMs });

  isr(node: number, partition: number): void {
    const fields = () => ({ topicPartition: `orders-${partition}` });
    this.memory.add({ kind: "isr", node, message: "ISR shrunk", fields });
  }

  texts(): string[] {
    return this.memory.between(0, this.nowMs + 1).map(({ text }) => text);
  }
}

test("a range includes the events that start in it or overlap it", () => {
  const rig = new Rig();
  const { memory } = rig;
  memory.add({ kind: "fencing", node: 2, phase: "begins", message: "node fenced" });
  rig.nowMs += 1000;
  rig.isr(2, 0);
  rig.nowMs += 1000;
  memory.add({ kind: "fencing", node: 2, phase: "ends", message: "node unfenced" });
  memory.add({ kind: "stall", node: 1, message: "event loop stalled", lastedMs: 1500 });
  expect(memory.between(1_000_500, 1_001_500).map(({ sentence: _, ...event }) => event)).toEqual([
    { atMs: 1_000_000, endMs: 1_002_000, node: 2, kind: "fencing", text: "node fenced" },
    { atMs: 1_000_500, endMs: 1_002_000, node: 1, kind: "stall", text: "event loop stalled" },
    { atMs: 1_001_000, node: 2, kind: "isr", text: "ISR shrunk: orders-0" },
  ]);
  expect(memory.between(1_000_000, 1_000_001)[0]!.sentence).toBe("Node 2 went offline and was fenced.");
  expect(memory.between(0, 1_000_000)).toEqual([]);
});

test("keeps the first events of a burst of 20,000 and only counts the rest", () => {
  const rig = new Rig();
  let calls = 0;
  const fields = () => {
    calls++;
    return {};
  };
  for (let count = 0; count < 20_000; count++) rig.memory.add({ kind: "isr", node: 1, message: "ISR shrunk", fields });
  expect(calls).toBe(EVENTS_PER_BURST_MAX);
  expect(rig.texts()).toHaveLength(EVENTS_PER_BURST_MAX + 1);
  expect(rig.texts().at(-1)).toBe(`ISR shrunk: and ${20_000 - EVENTS_PER_BURST_MAX} more`);
  rig.nowMs += BURST_MS;
  rig.isr(1, 7);
  expect(rig.texts().at(-1)).toBe("ISR shrunk: orders-7");
});

test("memory is limited, and rare kinds outlast frequent ones", () => {
  const rig = new Rig();
  rig.memory.add({ kind: "election", node: 1, message: "leads the metadata log" });
  for (let count = 0; count < 3 * EVENTS_PER_KIND_MAX; count++) {
    rig.nowMs += BURST_MS;
    rig.isr(1, count);
  }
  const texts = rig.texts();
  expect(texts[0]).toBe("leads the metadata log");
  expect(texts.length).toBeLessThanOrEqual(1 + 1.25 * EVENTS_PER_KIND_MAX);
  expect(texts.length).toBeGreaterThanOrEqual(1 + EVENTS_PER_KIND_MAX);
  expect(texts.at(-1)).toBe(`ISR shrunk: orders-${3 * EVENTS_PER_KIND_MAX - 1}`);
});
