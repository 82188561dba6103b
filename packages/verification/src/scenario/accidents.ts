import type { SimMachine } from "@chronik/simulator/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import { simulatedScope } from "../client/simulated-scope.ts";
import type { AccidentContext } from "./accident-context.ts";
import { BatchRot } from "./batch-rot.ts";
import { corruptDirectory } from "./directory-corruption.ts";
import type { Accident, Outage } from "./fault-plan.ts";
import { fullLeader } from "./full-leader.ts";
import { mayWaitForOperator } from "./guarantees.ts";
import { LostTail } from "./lost-tail.ts";
import { movedWhilePaused } from "./moved-while-paused.ts";
import { stalledNode } from "./stalled-disks.ts";
import { UncleanElection } from "./unclean-election.ts";
import { until } from "./until.ts";

/** Longer than a clean shutdown can take. */
const STOP_MS_MAX = 20_000;
/** Maximum wait for a moment with no pending ISR change. */
const QUIESCE_MS_MAX = 1000;
/** Time for an operator to notice that a node does not start and to give it an empty directory. */
const OPERATOR_MS = 1000;

type Corruption = Extract<Accident, { kind: "damageFolder" }>;
type Restoration = Extract<Accident, { kind: "restoreFolder" }>;
type Losses = Extract<Accident, { kind: "loseDisks" }>;

/**
 * Simulates operational accidents, such as lost disks and restored or corrupted data directories, one at a time. An
 * accident is skipped if it would destroy the only copy of committed data.
 */
export class Accidents {
  readonly #context: AccidentContext;
  /** Nodes that lost data and have not been seen fully recovered since. */
  readonly #affectedNodes = new Set<number>();
  #isInProgress = false;
  #awaitsOperator = false;

  constructor(context: AccidentContext) {
    this.#context = context;
    context.world.onExcusedExit = (node) => this.#onStartupFailure(node);
  }

  /** Whether an accident is in progress. Accidents are never interrupted. */
  get isInProgress(): boolean {
    return this.#isInProgress;
  }

  /** Returns whether the cluster has fully recovered from all accidents. */
  isRecovered(): boolean {
    if (this.#isInProgress) return false;
    if (this.#affectedNodes.size > 0 && this.#context.view.whyUnhealthy() === null) {
      this.#affectedNodes.clear();
      this.#awaitsOperator = false;
    }
    return this.#affectedNodes.size === 0;
  }

  /**
   * Whether a majority of voters lost their disks, so that the others must wait for an operator to recover the quorum.
   */
  get awaitsOperator(): boolean {
    return this.#awaitsOperator;
  }

  /** Nodes that have lost no data. */
  get intactNodes(): number[] {
    return this.#context.world.cluster.ids.filter((id) => !this.#affectedNodes.has(id));
  }

  /** Starts an accident. Returns false if no node matches its target. */
  begin(accident: Accident): boolean {
    const script = this.#scriptOf(accident);
    if (script === null) return false;
    this.#isInProgress = true;
    simulatedScope(this.#context.world.queue).run(script, () => {
      this.#isInProgress = false;
    });
    return true;
  }

  #scriptOf(accident: Accident): Task | null {
    const context = this.#context;
    if (accident.kind === "movedWhilePaused") return movedWhilePaused(context, accident);
    if (accident.kind === "stalledNode") return stalledNode(context, accident);
    if (accident.kind === "batchRot") return new BatchRot(context, accident).run();
    if (accident.kind === "lostTail") return new LostTail(context).run(accident);
    if (accident.kind === "uncleanElection") {
      const loseDisk = (machine: SimMachine, topicsAtRisk: readonly string[]): boolean => {
        if (!this.#canLoseDisk(machine.id, topicsAtRisk)) return false;
        this.#replaceDisk(machine);
        return true;
      };
      return new UncleanElection({ ...context, loseDisk }, accident).run();
    }
    if (accident.kind === "loseDisks") {
      const nodes = context.view.findAll(accident.targets);
      return nodes.length === 0 ? null : this.#loseDisks(nodes, accident);
    }
    const node = context.view.find(accident.kind === "fullLeader" ? `leaderOf${accident.partition}` : accident.target);
    if (node === null) return null;
    const machine = this.#context.world.cluster.machine(node);
    if (accident.kind === "restoreFolder") return this.#restore(machine, accident);
    if (accident.kind === "damageFolder") return this.#corrupt(machine, accident);
    return fullLeader(context, machine, accident);
  }

  *#loseDisks(nodes: readonly number[], { everyMs, downMs }: Losses): Task {
    for (const node of nodes) {
      const machine = this.#context.world.cluster.machine(node);
      if (yield* until(() => this.#canLoseDisk(node), QUIESCE_MS_MAX)) {
        machine.hold();
        this.#replaceDisk(machine);
        this.#context.world.queue.after(downMs, () => machine.releaseAndStart());
      }
      yield* sleep(everyMs);
    }
    yield* sleep(downMs);
  }

  *#restore(machine: SimMachine, accident: Restoration): Task {
    const isStopped = accident.copied === "stopped";
    if (isStopped) yield* this.#stop([machine], "terminate");
    const copy = machine.takeSnapshot();
    if (isStopped) {
      machine.releaseAndStart();
      // A node that has not seen this one since the copy was made cannot tell that the copy is stale.
      yield* until(() => this.#isKnown(machine.id), STOP_MS_MAX);
    }
    yield* this.#outage(machine, accident, (random) => {
      machine.tamper((disk) => {
        disk.rollBackTo(copy.disk);
        // A volume snapshot contains the same unsynced data that would survive a power loss.
        disk.restart(random.seed(), isStopped ? "everything" : undefined);
      });
      return "the directory is restored";
    });
  }

  /** Returns whether all nodes know this node's current incarnation. */
  #isKnown(node: number): boolean {
    const { cluster } = this.#context.world;
    if (!cluster.readyNodes.includes(node)) return false;
    const epochs = cluster.ids.map((id) => cluster.inspect(id)?.log.metadata.image.nodes.get(node)?.nodeEpoch);
    return new Set(epochs).size === 1;
  }

  *#corrupt(machine: SimMachine, accident: Corruption): Task {
    const before = machine.takeSnapshot();
    yield* this.#outage(machine, accident, (random) => {
      let done: string | null = null;
      machine.tamper((disk) => {
        done = corruptDirectory(disk, { ...accident, before: before.disk, random });
      });
      return done;
    });
  }

  /** Stops nodes, modifies the data directory of one of them and restarts them. */
  *#outage(
    machine: SimMachine,
    { away, ageMs, end, all, aheadMs }: Outage,
    accident: (random: SeededRandom) => string | null,
  ): Task {
    const { cluster, streams, invariants } = this.#context.world;
    // This node misses the following writes.
    const absentId = away === null ? null : this.#context.view.find(away);
    const absent = absentId === null || absentId === machine.id ? null : cluster.machine(absentId);
    absent?.killAndHold();
    yield* sleep(ageMs);
    const others = all ? cluster.machines.filter((other) => other !== machine) : [];
    // With min.insync.replicas=1, the last replica to stop is the only one that may lead.
    const isMinIsrOne = this.#context.knobs.minInsyncReplicas === 1;
    if (isMinIsrOne) yield* this.#stop([machine], end);
    const wasQuiescent = yield* this.#stop([machine, ...others], end);
    const isSkipped = (isMinIsrOne && !wasQuiescent) || !this.#hasCopies([machine.id]);
    const done = isSkipped ? null : accident(streams.stream("accidents"));
    const whyNot = isSkipped ? "skipped because it is the only in-sync replica" : "nothing to corrupt";
    this.#context.world.recordAccident(machine.id, done ?? whyNot);
    if (done !== null) {
      this.#affectedNodes.add(machine.id);
      invariants.directoryChanged(machine.id);
    }
    machine.releaseAndStart();
    absent?.releaseAndStart();
    if (all) yield* sleep(aheadMs);
    for (const each of cluster.machines) each.releaseAndStart();
  }

  /**
   * Stops the machines and holds them down. Returns whether no ISR change was pending, since that would be committed
   * later.
   */
  *#stop(machines: readonly SimMachine[], end: Outage["end"]): Task<boolean> {
    const isQuiescent = yield* until(() => !this.#context.view.hasPendingProposals, QUIESCE_MS_MAX);
    for (const machine of machines) machine.hold();
    for (const machine of machines) {
      if (end === "terminate") machine.terminate();
      else if (end === "kill") machine.kill();
      else machine.powerCut();
    }
    yield* until(() => machines.every(({ isUp }) => !isUp), STOP_MS_MAX);
    for (const machine of machines) machine.kill();
    return isQuiescent;
  }

  /** Returns whether all committed metadata and records would survive the loss of this node's disk. */
  #canLoseDisk(node: number, exceptTopics: readonly string[] = []): boolean {
    const { cluster } = this.#context.world;
    const lost = [...this.#affectedNodes, node];
    const committed = (id: number) => cluster.inspect(id)?.log.loop.basicStatus().commit ?? -1;
    const all = Math.max(...cluster.ids.map(committed));
    const hasMetadata = cluster.ids.some((id) => !lost.includes(id) && committed(id) === all);
    return hasMetadata && !this.#context.view.hasPendingProposals && this.#hasCopies(lost, exceptTopics);
  }

  /** Returns whether every partition has an electable replica with all committed records on another node. */
  #hasCopies(lost: readonly number[], exceptTopics: readonly string[] = []): boolean {
    const image = this.#context.world.invariants.newestImage;
    const topics = [...(image?.topics.values() ?? [])].filter(({ name }) => !exceptTopics.includes(name));
    const partitions = topics.flatMap((topic) => topic.partitions);
    return partitions.every(({ isr, elr = [], failed = [] }) =>
      [...isr, ...elr].some((node) => !lost.includes(node) && !failed.includes(node)),
    );
  }

  #replaceDisk(machine: SimMachine): void {
    const { invariants, cluster } = this.#context.world;
    this.#affectedNodes.add(machine.id);
    const voters = cluster.ids;
    const intact = voters.filter((voter) => !this.#affectedNodes.has(voter));
    if (mayWaitForOperator({ voters: voters.length, intact: intact.length })) this.#awaitsOperator = true;
    invariants.diskReplaced(machine.id);
    machine.wipe();
    this.#context.world.recordAccident(machine.id, "disk replaced with an empty one");
  }

  /** Simulates an operator who gives an empty directory to a node that rejects its corrupt one. */
  #onStartupFailure(node: number): void {
    if (!this.#affectedNodes.has(node)) return;
    const machine = this.#context.world.cluster.machine(node);
    machine.hold();
    this.#context.world.queue.after(OPERATOR_MS, () => {
      this.#replaceDisk(machine);
      machine.releaseAndStart();
    });
  }
}
