import { afterEach, beforeEach, vi } from "vitest";
import { CommandRejection, type StateMachine } from "../src/index.ts";
import { createTestCluster, type TestCluster, type TestClusterOptions } from "../src/testing/index.ts";

/** A state machine that keeps every command, and returns its position. */
export class Journal {
  entries: unknown[] = [];

  apply(command: unknown): unknown {
    if (command === "rejected") throw new CommandRejection("not allowed", { code: "E_NO" });
    return this.entries.push(command);
  }

  snapshot(): unknown {
    const captured = [...this.entries];
    return () => captured;
  }

  async restore(records: AsyncIterable<unknown>): Promise<void> {
    this.entries = [];
    for await (const record of records) this.entries.push(record);
  }
}

export const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Runs the tests of a file in simulated time, so that they are deterministic and independent of the machine's speed.
 * Wrap each test's body in the returned `simulated`.
 */
export function useSimulatedTime() {
  const { setImmediate: realImmediate } = globalThis;
  const clusters: TestCluster<StateMachine>[] = [];
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => void vi.useRealTimers());
  const simulated = (body: () => Promise<void>) => async () => {
    let isOver = false;
    const close = () => Promise.all(clusters.splice(0).map((cluster) => cluster.close()));
    const result = body().finally(close);
    const end = () => {
      isOver = true;
    };
    result.then(end, end);
    const endMs = performance.now() + 600_000;
    while (!isOver) {
      if (performance.now() > endMs) throw new Error("the test did not finish in ten simulated minutes");
      await new Promise((resolve) => realImmediate(resolve));
      vi.advanceTimersToNextTimer();
    }
    await result;
  };
  async function start<Machine extends StateMachine = Journal>(options: Partial<TestClusterOptions<Machine>> = {}) {
    const cluster = await createTestCluster({ machine: () => new Journal() as unknown as Machine, ...options });
    clusters.push(cluster as unknown as TestCluster<StateMachine>);
    const leader = await cluster.leader();
    const [follower = 0, other = 0] = [1, 2, 3].filter((id) => id !== leader);
    return { cluster, leader, follower, other };
  }
  return { simulated, start };
}
