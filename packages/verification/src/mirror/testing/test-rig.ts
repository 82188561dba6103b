import { errorCodes } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import { expect, onTestFinished } from "vitest";
import { MirrorRig, type MirrorRigOptions, type Side } from "../mirror-rig.ts";
import { type TextRecord, textBatch } from "../records.ts";
import { type GroupOffset, retry } from "../task-client.ts";

/** Longer than two rounds of the controller. */
export const ROUNDS_MS = 6000;

export const THREE_NODES = { nodeCount: 3 } as const;

/** Two running clusters for a step-by-step test. A method retries until it succeeds, and uses partition 0. */
export class TestRig extends MirrorRig {
  /** Each cluster has one node, unless its knobs ask for more. */
  constructor({ source, target }: Pick<MirrorRigOptions, Side> = {}) {
    super({ source: { nodeCount: 1, ...source }, target: { nodeCount: 1, ...target } });
    this.boot();
    onTestFinished(() => expect([...this.worlds.source.fatal, ...this.worlds.target.fatal]).toEqual([]));
  }

  /** Repeats a request until its error code is 0. */
  succeed(request: () => Task<number | undefined>): void {
    let last: number | undefined;
    const attempts = retry(function* () {
      last = yield* request();
      return last === errorCodes.NONE || undefined;
    });
    this.run(attempts, () => `error ${last}: ${request}`);
  }

  until(condition: () => boolean, withinMs?: number): void {
    this.worlds.source.eventually(condition, withinMs);
  }

  create(
    name: string,
    configs: Record<string, string> = {},
    { side = "source" as Side, replicationFactor = -1 } = {},
  ): void {
    this.succeed(() => this[side].createTopic({ name, partitions: 1, replicationFactor, configs }));
  }

  /** Writes one batch. */
  write(topic: string, records: readonly (string | TextRecord)[], side: Side = "source"): void {
    const batch = textBatch(
      records.map((each) => (typeof each === "string" ? { value: each } : each)),
      this.nowMs,
    );
    const client = this[side];
    this.succeed(function* () {
      return (yield* client.produce({ topic, partition: 0 }, batch)).errorCode;
    });
  }

  values(topic: string, side: Side = "target"): string[] {
    return this.read(side, topic).records.map(({ value }) => value);
  }

  commit(groupId: string, offset: Omit<GroupOffset, "partition">, side: Side = "source"): void {
    this.succeed(() => this[side].commit(groupId, { ...offset, partition: 0 }));
  }

  /** Returns a group's offsets in the target. */
  offsets(groupId: string): Required<GroupOffset>[] {
    return this.run(retry(() => this.target.committed(groupId)));
  }

  /** Starts the mirror, and lets it copy what the source has. */
  mirror(request: Parameters<MirrorRig["start"]>[0] = {}): void {
    expect(this.start(request)).toMatchObject({ errorMessage: null, obstacles: [], isStarted: true });
    this.runFor(ROUNDS_MS);
  }

  /** Repeats a planned promotion while it waits, as the command does. */
  finishPromotion(request: Parameters<MirrorRig["promote"]>[0] = {}): void {
    this.until(() => {
      const { errorMessage, waitsFor } = this.promote(request);
      expect(errorMessage).toBeNull();
      return waitsFor.length === 0;
    });
  }

  status(topic: string): ReturnType<MirrorRig["describe"]>["topics"][number] | undefined {
    return this.describe().topics.find(({ name }) => name === topic);
  }

  /** Returns the kinds of the findings of the target's nodes. */
  findings(): string[] {
    const { cluster } = this.target;
    return cluster.readyNodes.flatMap((id) =>
      cluster
        .inspect(id)!
        .health.checks.report()
        .findings.map(({ kind }) => kind),
    );
  }

  /** Kills a node, and starts it again once the others have taken over. */
  failOver(side: Side, node: number | undefined): void {
    this[side].cluster.machine(node!).kill();
    this.runFor(3000);
    this.boot();
  }

  expectSame(topic: string, partition = 0): void {
    expect(this.read("target", topic, partition)).toEqual(this.read("source", topic, partition));
  }
}
