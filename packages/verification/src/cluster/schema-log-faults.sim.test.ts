import type { SchemaLog, SchemaLogPage } from "@chronik/broker";
import { hostOf, split } from "@chronik/simulator/internal";
import { seeds } from "@chronik/testkit/test-size";
import { expect, it } from "vitest";
import { recordOf, SCHEMAS, SchemaLogCalls, textsOf } from "./testing/schema-log-calls.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const FAULTS = 8;

/** Runs a writer on every node that reads the log and appends at its end, and records what each one observes. */
class Writers {
  readonly violations: string[] = [];
  /** The record that was acknowledged or read at each offset. */
  readonly known = new Map<number, string>();
  readonly rejected = new Set<string>();
  ackCount = 0;
  isRunning = true;
  /** The nodes whose writers may still append. */
  readonly active = new Set<number>();
  /** The highest end offset that a completed call has proved. */
  #endOffset = 0;
  #sequence = 0;

  /** Each record starts with the offset at which its writer saw the log end. */
  run(node: number, log: SchemaLog, pause: (next: () => void) => void, offset = 0): void {
    if (!this.isRunning) return void this.active.delete(node);
    this.active.add(node);
    const next = (from: number) => pause(() => this.run(node, log, pause, from));
    const endOffsetMin = this.#endOffset;
    log.read(offset, (page) => {
      if (page instanceof Error) return next(offset);
      this.#observe(page, endOffsetMin);
      const { logId, nextOffset } = page;
      const text = `${nextOffset}:${this.#sequence++}`;
      log.append([recordOf(text)], { logId, offset: nextOffset }, (result) => {
        if (result === false) this.rejected.add(text);
        if (result === true) {
          this.ackCount++;
          this.#note(nextOffset, text);
        }
        next(nextOffset);
      });
    });
  }

  #observe(page: SchemaLogPage, endOffsetMin: number): void {
    if (page.endOffset < endOffsetMin) this.violations.push(`a read ended at ${page.endOffset}, not ${endOffsetMin}`);
    for (const [index, text] of textsOf(page).entries()) this.#note(page.records[index]!.offset, text);
  }

  #note(offset: number, text: string): void {
    const before = this.known.get(offset) ?? text;
    if (before !== text) this.violations.push(`offset ${offset} held ${before} and ${text}`);
    this.known.set(offset, text);
    this.#endOffset = Math.max(this.#endOffset, offset + 1);
  }
}

function runSeed(seed: number): void {
  const writers = new Writers();
  const world: TestCluster = new TestCluster({
    seed,
    hooks: {
      onReady: (id) => {
        const { timers } = world.cluster.machine(id).process!;
        const pause = (next: () => void) => timers.set(random.below(150), next);
        world.cluster.simNode(id)!.post(({ schemaLog }) => writers.run(id, schemaLog, pause));
      },
    },
  });
  const { cluster, network, queue } = world;
  const random = world.streams.stream("schema log");
  const log = new SchemaLogCalls(world);
  world.startAll();
  for (let fault = 0; fault < FAULTS; fault++) {
    const { ackCount } = writers;
    world.until(() => writers.ackCount >= ackCount + 5, 60_000);
    queue.runFor(random.below(100));
    const id = random.below(4) > 0 ? (log.leader ?? 1) : random.pick(cluster.ids);
    const machine = cluster.machine(id);
    const others = cluster.ids.filter((other) => other !== id);
    random.pick([
      () => machine.kill(),
      () => machine.powerCut(),
      () => machine.pause(),
      () => network.block(split([hostOf(id)], others.map(hostOf))),
      () => network.block(split([hostOf(id)], [hostOf(random.pick(others))])),
    ])();
    queue.runFor(random.below(3000));
    network.heal();
    if (machine.isPaused) machine.resume();
    machine.start();
  }
  writers.isRunning = false;
  // An append that completed during the final read would count as lost.
  world.until(() => writers.active.size === 0);
  world.until(() => cluster.readyNodes.length === 3 && cluster.ids.every((id) => world.isr(SCHEMAS, id).length === 3));
  const texts = log.texts(1);
  expect(writers.violations).toEqual([]);
  expect(
    [...writers.known].filter(([offset, text]) => texts[offset] !== text),
    "lost",
  ).toEqual([]);
  expect(
    texts.filter((text, offset) => !text.startsWith(`${offset}:`)),
    "based on a stale read",
  ).toEqual([]);
  expect(
    texts.filter((text) => writers.rejected.has(text)),
    "rejected but written",
  ).toEqual([]);
  expect(world.fatal).toEqual([]);
}

it("the schema log is linearizable through crashes, partitions and pauses, seed 0", () => runSeed(0));

it.for(seeds(30))("the schema log is linearizable under faults, seed %i", { tags: "long" }, runSeed);
