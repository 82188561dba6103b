import { errorCodes } from "@chronik/kafka-protocol";
import { promoteMirror } from "@chronik/kafka-protocol/internal";
import { fork, mapTasks, type Scope, sleep, type Task } from "@chronik/wal/internal";
import { demand, Violation } from "../../invariants/index.ts";
import { deterministically } from "../../scenario/determinism-guard.ts";
import { textBatch } from "../records.ts";
import { type ReadLog, retry, type TaskClient, type TopicPartition } from "../task-client.ts";
import { checkStops, differenceOf, whatIsMissing } from "./checks.ts";
import { INCIDENTS, injectFaults } from "./faults.ts";
import { TOPICS } from "./topics.ts";
import { Watcher } from "./watcher.ts";
import { Workload } from "./workload.ts";
import { MirrorWorld } from "./world.ts";

/** The time within which anything must succeed once the faults have ended. The controller pauses for up to 30 s. */
const HEAL_MS = 90_000;
/** Longer than a fetch of the mirror waits. */
const AFTERMATH_MS = 700;

/** A planned promotion after the mirror has caught up, one amid the faults, or a forced one without the source. */
type Ending = "settled" | "hurried" | "forced";

export interface MirrorOutcome {
  readonly ending: Ending;
  readonly violation: { readonly rule: string; readonly detail: string } | null;
  /** The records that a consumer of the mirror has read during the run. */
  readonly recordCount: number;
  readonly stoppedTopics: readonly string[];
  readonly simulatedMs: number;
  readonly traceHash: string;
  /** Empty unless it was requested. */
  readonly trace: readonly string[];
}

export function runMirrorSeed(seed: number, keepTrace = false): MirrorOutcome {
  return deterministically(() => new MirrorRun(seed, keepTrace).outcome());
}

class MirrorRun {
  readonly #world: MirrorWorld;
  readonly #workload: Workload;
  readonly #watcher: Watcher;
  readonly #watching: Scope;
  readonly #ending: Ending;
  readonly #stopped = new Set<string>();

  constructor(seed: number, keepTrace: boolean) {
    this.#world = new MirrorWorld(seed, keepTrace);
    this.#workload = new Workload(this.#world);
    this.#watcher = new Watcher(this.#world);
    this.#watching = this.#world.rig.lifecycle.tasks.child();
    this.#ending = this.#world.random("ending").pick(["settled", "settled", "hurried", "hurried", "forced"] as const);
  }

  outcome(): MirrorOutcome {
    const { trace, queue } = this.#world.rig.worlds.source;
    let violation: MirrorOutcome["violation"] = null;
    try {
      this.#run();
    } catch (error) {
      if (!(error instanceof Violation)) throw error;
      violation = { rule: error.rule, detail: error.detail };
    }
    return {
      ending: this.#ending,
      violation,
      recordCount: this.#watcher.recordCount,
      stoppedTopics: [...this.#stopped],
      simulatedMs: queue.nowMs,
      traceHash: trace.hash(),
      trace: trace.lines().map(({ timeMs, node, kind, text }) => `${timeMs.toFixed(1)} ${node} ${kind} ${text}`),
    };
  }

  #run(): void {
    const [world, workload] = [this.#world, this.#workload];
    const { rig } = world;
    const random = world.random("run");
    rig.boot().run(workload.createTopics());
    const clients = rig.run(fork(workload.run()));
    rig.runFor(random.pick([0, 500, 2000]));
    const { isStarted, errorMessage, obstacles } = rig.start({ bytesPerSecond: random.pick([0, 0, 0, 4000]) });
    demand(isStarted, "the mirror does not start", () => `${errorMessage ?? obstacles}`);
    this.#watching.run(this.#watcher.run());
    const faults = rig.run(fork(injectFaults(world)));
    const incidents = INCIDENTS.filter(() => random.percent(25));
    const endMs = rig.nowMs + random.between(3000, 6000);
    const afterDelay = function* (incident: (typeof INCIDENTS)[number]): Task {
      yield* sleep(random.below(3000));
      world.note(incident.name);
      yield* incident(world, random);
    };
    const happening = rig.run(fork(mapTasks(incidents, INCIDENTS.length, afterDelay)));
    // Frequent faults could keep an incident from ever finishing.
    rig.lifecycle.after(endMs + 4000 - rig.nowMs, () => (world.isCalm = true));
    rig.run(happening, () => "an incident");
    rig.runFor(Math.max(0, endMs - rig.nowMs));
    const calm = () => {
      world.isCalm = workload.isOver = true;
      rig.run(faults, () => "the faults");
      rig.run(clients, () => "the clients");
      this.#eventually("a cluster does not recover", () => this.#downNodes());
    };
    world.note(`the ending is ${this.#ending}`);
    if (this.#ending === "settled") {
      calm();
      this.#eventually("the mirror does not catch up", () => whatIsMissing(world));
    }
    rig.lifecycle.after(random.below(2000), () => (workload.isOver = true));
    const beganMs = this.#ending === "forced" ? this.#promoteWithoutSource() : this.#promotePlanned();
    calm();
    this.#watching.close();
    const logs = this.#checkPromoted(beganMs);
    this.#checkAftermath(logs);
  }

  #downNodes(): string | null {
    const { source, target } = this.#world.rig;
    const down = [source, target].flatMap(({ cluster }) =>
      cluster.ids.filter((id) => !cluster.readyNodes.includes(id)),
    );
    return down.length === 0 ? null : `nodes ${down} are not ready`;
  }

  #eventually(rule: string, missing: () => string | null, pauseMs = 300): void {
    const { rig } = this.#world;
    const deadlineMs = rig.nowMs + HEAL_MS;
    for (let last = missing(); last !== null; last = missing()) {
      demand(rig.nowMs < deadlineMs, rule, () => last);
      rig.runFor(pauseMs);
    }
  }

  /** Returns a time before the request that has succeeded was sent. */
  #promotePlanned(): number {
    const { rig } = this.#world;
    let beganMs: number | undefined;
    this.#eventually("a planned promotion does not succeed", () => {
      // The checks need the metadata of both clusters.
      if (rig.source.controller === undefined || rig.target.controller === undefined) return "no controller";
      const topics = checkStops(this.#world, this.#workload);
      for (const topic of topics) this.#stopped.add(topic);
      if (topics.length > 0) rig.promote({ topics, force: true });
      const atMs = rig.nowMs;
      const response = rig.run(rig.target.control(promoteMirror, {}));
      const { errorCode = errorCodes.REQUEST_TIMED_OUT, errorMessage = "no response", waitsFor = [] } = response ?? {};
      const isDone = errorCode === errorCodes.NONE && waitsFor.length === 0;
      // A request without a definite response may have succeeded.
      if (isDone || errorCode === errorCodes.REQUEST_TIMED_OUT || errorCode === errorCodes.NOT_CONTROLLER)
        beganMs ??= atMs;
      return isDone ? null : `${errorMessage ?? waitsFor}`;
    });
    return beganMs!;
  }

  /** The source returns afterward. Nothing is promised of what it had acknowledged, so the result is 0. */
  #promoteWithoutSource(): number {
    const { rig } = this.#world;
    const { machines } = rig.source.cluster;
    if (rig.source.controller !== undefined)
      for (const topic of checkStops(this.#world, this.#workload)) this.#stopped.add(topic);
    for (const machine of machines) machine.killAndHold();
    const { errorMessage } = rig.promote({ force: true });
    demand(errorMessage === null, "a forced promotion fails", () => errorMessage!);
    for (const machine of machines) machine.releaseAndStart();
    return 0;
  }

  /** Checks that nothing from before the promotion began is missing. Returns the logs. */
  #checkPromoted(beganMs: number): Map<TopicPartition, ReadLog> {
    const { rig } = this.#world;
    const logs = new Map<TopicPartition, ReadLog>();
    for (const topic of Object.values(TOPICS)) {
      for (const { partition } of rig.target.topic(topic)?.partitions ?? []) {
        const [at, copy] = [{ topic, partition }, rig.read("target", topic, partition)];
        logs.set(at, copy);
        this.#watcher.checkRecords(at, copy.records);
        // A forced promotion can precede the discovery of a loss or a deletion.
        const mayDiffer =
          this.#ending === "forced" &&
          (topic === TOPICS.lossy || topic === TOPICS.temporary || this.#workload.removesTombstones);
        if (this.#stopped.has(topic) || mayDiffer) continue;
        demand(rig.source.topic(topic) !== undefined, "a topic that the source has deleted is promoted", () => topic);
        const difference = differenceOf(topic, rig.read("source", topic, partition), copy);
        demand(
          difference === null,
          "a promoted topic differs from its source",
          () => `${topic}-${partition}: ${difference}`,
        );
      }
    }
    // The offsets of these two can be used again.
    const exempt = new Set<string>([...this.#stopped, TOPICS.lossy, TOPICS.temporary]);
    for (const write of this.#workload.writes.filter(({ topic, atMs }) => atMs < beganMs && !exempt.has(topic))) {
      const [, log] = logs.entries().find(([at]) => at.topic === write.topic && at.partition === write.partition) ?? [];
      const detail = () => `${JSON.stringify(write)}, but the copy ends at ${log?.endOffset}`;
      demand((log?.endOffset ?? 0) >= write.offset, "a planned promotion misses a record", detail);
    }
    const offset = rig.run(retry(() => this.#watcher.checkOffsets()));
    const expected = this.#workload.commits.findLast(({ atMs }) => atMs < beganMs)?.offset ?? -1;
    demand(offset >= expected, "a planned promotion misses an offset", () => `${offset} instead of ${expected}`);
    return logs;
  }

  /** Writes to both clusters. Each promoted partition must continue with its local record, and with nothing else. */
  #checkAftermath(logs: ReadonlyMap<TopicPartition, ReadLog>): void {
    const { rig } = this.#world;
    function* write(client: TaskClient, at: TopicPartition, value: string): Task<true | undefined> {
      const { errorCode } = yield* client.produce(at, textBatch([{ key: value, value }], rig.nowMs));
      return errorCode === errorCodes.NONE || undefined;
    }
    for (const at of logs.keys()) rig.run(write(rig.source, at, "late"));
    rig.runFor(AFTERMATH_MS);
    for (const [at, { endOffset }] of logs) {
      const where = () => `${at.topic}-${at.partition}`;
      rig.run(
        retry(() => write(rig.target, at, "local")),
        () => `a write to ${where()}`,
      );
      const added = rig.read("target", at.topic, at.partition).records.filter(({ offset }) => offset >= endOffset);
      const isLocal = added.length > 0 && added.every(({ value }) => value === "local");
      demand(isLocal, "a record is copied after the promotion", () => `${where()}: ${JSON.stringify(added)}`);
    }
  }
}
