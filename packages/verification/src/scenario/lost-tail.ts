/**
 * An accident in which a topic of its own loses committed records, up to three times in a row, and then grows past its
 * old end. A consumer group and a share group return now and then. Each must resume exactly at the first record that
 * has changed since its last visit: later, it skips a new record, and earlier, it was rewound without a reason.
 */

import { kafkaBatchFraming as framing } from "@chronik/broker";
import { inspectWal } from "@chronik/wal/inspect";
import type { Task } from "@chronik/wal/internal";
import { planTruncation, truncateLog } from "@chronik/wal/repair";
import type { SeededRandom } from "@chronik/wal/testing";
import { ReturningGroups } from "../client/returning-groups.ts";
import { demand, SHARE_STATE_TOPIC } from "../invariants/index.ts";
import type { AccidentContext } from "./accident-context.ts";
import { between } from "./between.ts";
import { DATA_DIR } from "./bit-rot.ts";
import type { Accident } from "./fault-plan.ts";
import { suitsElections } from "./lost-tail-plan.ts";

type Fault = Extract<Accident, { kind: "lostTail" }>;

/** The accident is skipped if earlier faults keep the cluster unhealthy for this long. */
const HEALTHY_MS_MAX = 5000;
/** Time that a share worker gets for a few records. */
const WORK_MS_MAX = 15_000;
const POLL_INTERVAL_MS = 25;
/** The invariants accept a loss only in a topic that allows unclean elections. */
const CONFIGS = {
  "unclean.leader.election.enable": "true",
  "min.insync.replicas": "1",
  "retention.ms": "-1",
  "retention.bytes": "-1",
};

export class LostTail {
  readonly #context: AccidentContext;
  readonly #random: SeededRandom;
  readonly #topic: string;
  readonly #clients: ReturningGroups;
  /** The values that the log had after the last write. */
  #log: readonly string[] = [];
  /** Where each group must resume. The share group's offset is null if the run has no share groups. */
  #groupOffset = -1;
  #shareOffset: number | null = null;

  constructor(context: AccidentContext) {
    const { world, workload } = context;
    this.#context = context;
    this.#random = world.streams.stream("lost tail");
    this.#topic = `tail${workload.hosts.length}`;
    this.#clients = new ReturningGroups(this.#topic, (id) => workload.clientOptions(id));
  }

  *run({ how, times }: Fault): Task {
    const { world, view, knobs } = this.#context;
    const deadlineMs = world.queue.nowMs + HEALTHY_MS_MAX;
    yield* this.#until(() => view.isStablyHealthy || world.queue.nowMs > deadlineMs);
    if (!view.isStablyHealthy) return this.#record("skipped because the cluster is not healthy");
    const elects = how === "election" && suitsElections(knobs);
    const first = this.#random.pick(world.cluster.ids);
    const others = world.cluster.ids.filter((id) => id !== first);
    yield* this.#clients.create(elects ? [first, this.#random.pick(others)] : [first], CONFIGS);
    if (view.image!.topicIdByName.has(SHARE_STATE_TOPIC)) {
      yield* this.#clients.resetShareGroup(0);
      this.#shareOffset = 0;
    }
    yield* this.#write();
    yield* elects ? this.#elections(times) : this.#repairs(first, times);
    yield* this.#visit();
    // What the groups have done since the last loss must stand.
    yield* this.#write();
    yield* this.#visit();
    this.#clients.stop();
  }

  *#repairs(node: number, times: number): Task {
    const { cluster, invariants } = this.#context.world;
    const machine = cluster.machine(node);
    for (let count = 0; count < times; count++) {
      if (count === 0 || this.#random.chance(0.5)) yield* this.#visit();
      machine.hold();
      machine.terminate();
      yield* this.#until(() => !machine.isUp);
      // This may be a coordinator, which then misses the loss.
      const absent = this.#random.pick(cluster.ids);
      cluster.machine(absent).killAndHold();
      machine.tamper((disk) => {
        const log = inspectWal(disk, DATA_DIR, framing).logs.find(({ topic }) => topic === this.#topic)!;
        // The last checkpoint leaves out a log that waits for file descriptors. The real command recovers it first.
        if (log.journaled) return this.#record(`node ${node} is not truncated: its log is not checkpointed`);
        const plan = planTruncation({ disk, framing }, log, this.#random.below(log.logEndOffset));
        truncateLog({ disk, directory: DATA_DIR, framing }, plan);
        this.#record(`node ${node} is truncated to ${plan.place.offset}`);
      });
      invariants.directoryChanged(node);
      machine.releaseAndStart();
      yield* this.#clients.sleep(this.#random.pick([0, 2000]));
      yield* this.#rejoin(absent);
      yield* this.#write();
    }
  }

  /** The two replicas take turns. One that stays down between two elections brings back the records that were lost. */
  *#elections(times: number): Task {
    const { cluster } = this.#context.world;
    let down: number | null = null;
    for (let count = 0; count < times; count++) {
      if (down === null) {
        const { replicas, leader } = this.#partition!;
        down = replicas.find((node) => node !== leader)!;
        cluster.machine(down).killAndHold();
        yield* this.#write();
      }
      if (count === 0 || this.#random.chance(0.7)) yield* this.#visit();
      const successor: number = down;
      down = this.#partition!.leader;
      this.#record(`node ${successor} replaces node ${down}`);
      cluster.machine(down).killAndHold();
      cluster.machine(successor).releaseAndStart();
      yield* this.#until(() => this.#partition?.leader === successor);
      yield* this.#write();
      if (count < times - 1 && this.#random.chance(0.6)) continue;
      yield* this.#rejoin(down);
      down = null;
    }
  }

  /** Writes some records, and moves the groups' offsets back to the first record that has changed. */
  *#write(): Task {
    for (let count = between(this.#random, 1, 8); count > 0; count--) yield* this.#clients.write();
    const log = yield* this.#clients.read();
    const changed = this.#log.findIndex((value, offset) => log[offset] !== value);
    this.#log = log;
    if (changed === -1) return;
    this.#groupOffset = Math.min(this.#groupOffset, changed);
    if (this.#shareOffset !== null) this.#shareOffset = Math.min(this.#shareOffset, changed);
  }

  /** Both groups resume, and go to the end of the log. */
  *#visit(): Task {
    const endOffset = this.#log.length;
    this.#check("a consumer group", yield* this.#clients.committed(), this.#groupOffset);
    yield* this.#clients.commit(endOffset);
    this.#groupOffset = endOffset;
    if (this.#shareOffset === null) return;
    if (this.#random.chance(0.25)) yield* this.#clients.resetShareGroup(endOffset);
    else {
      const received = yield* this.#clients.work(endOffset, WORK_MS_MAX);
      const lastMissing = this.#log.findLastIndex((_, offset) => !received.has(offset));
      this.#check("a share group", lastMissing + 1, this.#shareOffset);
      this.#check("a share group", Math.min(...received), this.#shareOffset);
    }
    this.#shareOffset = endOffset;
  }

  #check(group: string, offset: number, expected: number): void {
    const detail = () => `it resumes at offset ${offset} of ${this.#topic} instead of ${expected}`;
    demand(offset <= expected, `${group} skips records at reused offsets`, detail);
    demand(offset >= expected, `${group} is rewound too far`, detail);
  }

  get #partition() {
    return this.#context.view.partitionsOf(this.#topic)[0];
  }

  *#rejoin(node: number): Task {
    this.#context.world.cluster.machine(node).releaseAndStart();
    yield* this.#until(() => this.#context.view.isStablyHealthy);
  }

  /** The run fails if the accident does not end. */
  *#until(holds: () => boolean): Task {
    while (!holds()) yield* this.#clients.sleep(POLL_INTERVAL_MS);
  }

  #record(what: string): void {
    this.#context.world.trace.event(0, "accident", 0, 0, () => `${this.#topic}: ${what}`);
  }
}
