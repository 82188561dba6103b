import { alterPartitionReassignments, errorCodes } from "@chronik/kafka-protocol";
import type { SimMachine } from "@chronik/simulator/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { ClusterClient } from "../client/cluster-client.ts";
import { Fetcher } from "../client/fetcher.ts";
import { Producer } from "../client/index.ts";
import { reassignBody } from "../client/request-bodies.ts";
import { demand } from "../invariants/index.ts";
import type { AccidentContext } from "./accident-context.ts";
import { TOPIC } from "./cluster-view.ts";
import { CorruptBatch, retainedSegmentSizes, type StoredBatch, storedBatches } from "./corrupt-batch.ts";
import type { Accident } from "./fault-plan.ts";
import { until } from "./until.ts";

/** Maximum wait for a healthy partition that has enough committed batches in its files. */
const SETUP_MS_MAX = 2000;
/** Time allowed for a write, a read, a move or a repair. A throttle lasts for up to 10 s, and a repair is retried. */
const PROGRESS_MS_MAX = 20_000;
/** Time for the scrubber to find the corruption before clients read it. */
const SCRUB_MS = 2000;
/** How long the disk stays nearly full, and how long the new replicas of the only copy try to catch up. */
const PRESSURE_MS = 1500;
const POLL_INTERVAL_MS = 10;

type Fault = Extract<Accident, { kind: "batchRot" }>;

/**
 * Flips bits in committed batches of running replicas, never in the same batch twice, and checks that the partition
 * keeps working:
 *
 * - It accepts writes, and serves every batch of which a replica has an intact copy.
 * - If every batch has an intact copy, a move completes and the corruption that a node has found is repaired. With
 *   the scrubber, all of it must disappear from the files.
 * - A repair does not start a second copy of a segment for which the disk has no space.
 *
 * The bits that remain flipped are restored at the end, so that later faults do not destroy the last intact copy.
 */
export class BatchRot {
  readonly #context: AccidentContext;
  readonly #fault: Fault;
  readonly #random: SeededRandom;
  readonly #name: string;
  #corrupt: readonly CorruptBatch[] = [];

  constructor(context: AccidentContext, fault: Fault) {
    this.#context = context;
    this.#fault = fault;
    this.#random = context.world.streams.stream("batch rot");
    this.#name = `${TOPIC}-${fault.partition}`;
  }

  *run(): Task {
    if (!(yield* until(() => this.#flip(), SETUP_MS_MAX))) return;
    const { replicas } = this.#partition;
    const isOnlyCopy = replicas.length === 1;
    const { during } = this.#fault;
    const isMoving = (during === "move" || during === "moreReplicas") && (yield* this.#reassign(replicas));
    if (during === "lowSpace") yield* this.#withLowSpace();
    if (during === "crash") this.#crash();
    if (this.#fault.waitsForScrubber) yield* sleep(SCRUB_MS);
    if (isOnlyCopy) yield* this.#checkOnlyCopy(isMoving);
    else yield* this.#checkRepair(isMoving);
    for (const batch of this.#corrupt) batch.restore();
  }

  get #partition() {
    const image = this.#context.world.invariants.newestImage!;
    const { topicId, partitions } = [...image.topics.values()].find(({ name }) => name === TOPIC)!;
    return { topicId, ...partitions[this.#fault.partition]! };
  }

  /** Corrupts the replicas. Returns false, without changing anything, if one of them has no suitable batch yet. */
  #flip(): boolean {
    const { world, view } = this.#context;
    if (!view.isStablyHealthy || !view.image?.topicIdByName.has(TOPIC)) return false;
    const { leader, replicas } = this.#partition;
    const follower = replicas.find((node) => node !== leader) ?? leader;
    const nodes = { leader: [leader], follower: [follower], two: [leader, follower], all: replicas };
    const picked: StoredBatch[] = [];
    for (const node of new Set(nodes[this.#fault.replicas])) {
      const unused = this.#committedBatches(world.cluster.machine(node)).filter(({ baseOffset }) =>
        picked.every((other) => other.baseOffset !== baseOffset),
      );
      const isActive = this.#fault.segment === "active" || unused.every(({ isInActiveSegment }) => isInActiveSegment);
      const candidates = unused.filter(({ isInActiveSegment }) => isInActiveSegment === isActive);
      if (candidates.length === 0) return false;
      picked.push(this.#random.pick(candidates));
    }
    this.#corrupt = picked.map((batch) => new CorruptBatch(batch, this.#random));
    for (const batch of this.#corrupt) world.recordAccident(batch.machine.id, `${batch}`);
    if (picked[0]!.isInActiveSegment) {
      SIMULATION: globalThis.chronikSometimes?.("a bit flips in an active segment");
    } else {
      SIMULATION: globalThis.chronikSometimes?.("a bit flips in a closed segment");
    }
    return true;
  }

  /** Returns the batches in a replica's files that are committed and not deleted. */
  #committedBatches(machine: SimMachine): StoredBatch[] {
    const { invariants } = this.#context.world;
    const key = this.#partition;
    const startOffset = invariants.deletions.startOffset(key);
    const endOffset = invariants.replicas.committedEndOffset(key);
    return storedBatches(machine, this.#name).filter(
      ({ baseOffset, lastOffset }) => baseOffset >= startOffset && lastOffset < endOffset,
    );
  }

  /** Adds a replica. A move also removes the first corrupt one. Returns false if there is no other node. */
  *#reassign(replicas: readonly number[]): Task<boolean> {
    const spare = this.#context.world.cluster.readyNodes.find((node) => !replicas.includes(node));
    if (spare === undefined) return false;
    const removed = this.#fault.during === "move" ? this.#corrupt[0]!.machine.id : null;
    const target = [...replicas.filter((node) => node !== removed), spare];
    const client = new ClusterClient(this.#context.workload.optionsForRole("operator"));
    const errors: (number | undefined)[] = [];
    client.refresh();
    client.sendAny({
      api: alterPartitionReassignments,
      body: () => reassignBody(TOPIC, this.#fault.partition, target),
      done: ({ body }) => errors.push(body?.responses[0]?.partitions[0]?.errorCode),
    });
    yield* until(() => errors.length > 0, PROGRESS_MS_MAX);
    client.lifecycle.end();
    return (
      errors[0] === errorCodes.NONE && (yield* until(() => this.#partition.replicas.includes(spare), SETUP_MS_MAX))
    );
  }

  /** Leaves less free space than the corrupt segment has bytes, while a client reads the corrupt batch. */
  *#withLowSpace(): Task {
    const [batch] = this.#corrupt as [CorruptBatch];
    const { machine } = batch;
    const { disk } = machine;
    if (!batch.isPresent) return;
    machine.limitFreeBytes(disk.contents(batch.path).length >> 1);
    const reader = this.#startReader(batch.baseOffset);
    const known = new Set(retainedSegmentSizes(machine, this.#name).keys());
    let freeBytesMax = 0;
    for (let passedMs = 0; passedMs < PRESSURE_MS; passedMs += POLL_INTERVAL_MS) {
      // Checkpoints, compaction and retention may have freed space.
      freeBytesMax = Math.max(freeBytesMax, disk.capacityBytes - disk.usedBytes);
      for (const [path, sizeBytes] of retainedSegmentSizes(machine, this.#name)) {
        demand(
          known.has(path) || sizeBytes <= freeBytesMax,
          "a repair needs more space than the disk has",
          () => `node ${machine.id} has retained ${path} with ${sizeBytes} bytes, and had ${freeBytesMax} bytes free`,
        );
      }
      yield* sleep(POLL_INTERVAL_MS);
    }
    SIMULATION: globalThis.chronikSometimes?.("a nearly full disk has a corrupt batch");
    reader.stop();
    machine.limitFreeBytes(Number.POSITIVE_INFINITY);
  }

  /** Cuts the power of the corrupt replica at one of its next side effects, which may be part of the repair. */
  #crash(): void {
    this.#corrupt[0]!.machine.crashAtEffect(1 + this.#random.below(this.#random.pick([10, 50])), "powerCut");
  }

  *#checkOnlyCopy(isMoving: boolean): Task {
    const [corrupt] = this.#corrupt as [CorruptBatch];
    const victim = this.#startReader(corrupt.baseOffset);
    yield* sleep(isMoving ? PRESSURE_MS : PRESSURE_MS / 10);
    yield* this.#write();
    const batches = this.#committedBatches(corrupt.machine);
    const before = batches.findLast(({ lastOffset }) => lastOffset < corrupt.baseOffset);
    // If compaction empties that batch, a reader skips it and reaches the corrupt one.
    if (before !== undefined && !this.#context.knobs.compacted)
      yield* this.#read(before.baseOffset, before.lastOffset + 1);
    yield* this.#read(
      corrupt.lastOffset + 1,
      this.#context.world.invariants.replicas.committedEndOffset(this.#partition),
    );
    victim.stop();
    if (!corrupt.isPresent) return;
    SIMULATION: globalThis.chronikSometimes?.("the only copy stays in service with a corrupt batch");
  }

  *#checkRepair(isMoving: boolean): Task {
    const { view, world, knobs } = this.#context;
    if (isMoving) {
      const isMoved = () => this.#partition.reassignment === undefined;
      yield* this.#require(isMoved, "a move does not complete although every batch has an intact copy");
      SIMULATION: globalThis.chronikSometimes?.("a partition with a corrupt batch is reassigned");
    }
    const offsets = this.#corrupt.flatMap(({ baseOffset, lastOffset }) => [baseOffset, lastOffset]);
    yield* this.#read(Math.min(...offsets), Math.max(...offsets) + 1);
    yield* this.#write();
    // If compaction has left different bytes on the replicas, only a refill helps, which takes one out of the ISR.
    if (knobs.compacted && this.#partition.replicas.length <= knobs.minInsyncReplicas) return;
    const isFound = ({ id }: SimMachine) =>
      world.cluster
        .inspect(id)
        ?.maintenance.scrubber?.findings.some(
          (found) => found.kind === "replica" && `${found.topic}-${found.partition}` === this.#name,
        );
    // The scrubber reads every batch, so only the files show whether it has done its job.
    const isMissed = ({ isPresent, baseOffset, machine }: CorruptBatch) =>
      knobs.scrubStepBytes !== undefined &&
      isPresent &&
      baseOffset >= Math.max(world.invariants.deletions.startOffset(this.#partition), this.#tieredEnd(machine));
    const isRepaired = () =>
      view.whyUnhealthy() === null && !this.#corrupt.some((batch) => isFound(batch.machine) || isMissed(batch));
    yield* this.#require(isRepaired, "a replica is not repaired although every batch has an intact copy");
    if (this.#corrupt.length === 1 || this.#corrupt.some(({ isPresent }) => isPresent)) return;
    SIMULATION: globalThis.chronikSometimes?.("several replicas with different corrupt batches are repaired");
  }

  /** The end of the records that a replica has moved to the store. Their files remain until its next checkpoint. */
  #tieredEnd({ id }: SimMachine): number {
    const replicas = this.#context.world.cluster.inspect(id)?.services.replicas.all() ?? [];
    const partition = replicas.find(({ topic, key }) => `${topic}-${key.partition}` === this.#name);
    return Math.min(partition?.replica.logStartOffset ?? 0, this.#partition.sealed?.endOffset ?? 0);
  }

  *#write(): Task {
    const { partition } = this.#fault;
    const options = { topic: TOPIC, partitions: partition + 1, deliveryTimeoutMs: PROGRESS_MS_MAX };
    // A node whose clock has jumped back rejects current timestamps.
    const { machines } = this.#context.world.cluster;
    const stamp = (nowMs: number) => Math.floor(Math.min(nowMs, ...machines.map(({ clock }) => clock.wallMs)));
    const writer = new Producer({ ...this.#context.workload.optionsForRole("writer"), ...options, stamp });
    writer.start();
    const send = writer.send(partition);
    yield* this.#require(() => send.type === "ok", "a corrupt batch stops writes");
    writer.stop();
  }

  *#read(fromOffset: number, endOffset: number): Task {
    const reader = this.#startReader(fromOffset);
    const detail = () => `a reader from ${fromOffset} is at ${reader.position()} of ${endOffset}`;
    yield* this.#require(() => reader.position() >= endOffset, "a batch with an intact copy cannot be read", detail);
    reader.stop();
  }

  #startReader(offset: number): { position(): number; stop(): void } {
    const { partition } = this.#fault;
    const cluster = new ClusterClient(this.#context.workload.optionsForRole("reader"));
    const fetcher = new Fetcher({ cluster, topic: TOPIC, group: null });
    cluster.follow(TOPIC);
    fetcher.assign(partition, offset);
    const stop = () => {
      fetcher.revokeAll();
      cluster.lifecycle.end();
    };
    return { position: () => fetcher.position(partition) ?? -1, stop };
  }

  *#require(holds: () => boolean, rule: string, detail = () => this.#context.view.whyUnhealthy() ?? "healthy"): Task {
    const isMet = yield* until(holds, PROGRESS_MS_MAX);
    demand(isMet, rule, () => `after ${PROGRESS_MS_MAX} ms: ${detail()}; ${this.#corrupt.join("; ")}`);
  }
}
